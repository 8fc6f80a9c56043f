package io.barrel.p2p.sample.launcher;

import java.lang.reflect.Field;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/**
 * Sets what the URL in {@code application-database.yaml} cannot, before H2 opens the file that the nodes share. An
 * application with a database server needs none of this.
 */
@Component
@Profile("database")
final class SharedH2 implements BeanFactoryPostProcessor {

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
        // By default H2 serves the file on all interfaces.
        System.setProperty("h2.bindAddress", "127.0.0.1");
        disableShutdownHook();
    }

    /**
     * The hook would close the database while the nodes still write their last rows, and with AUTO_SERVER H2 refuses
     * DB_CLOSE_ON_EXIT=FALSE. The database now closes with its last connection.
     */
    private static void disableShutdownHook() {
        try {
            Field terminated =
                    Class.forName("org.h2.engine.OnExitDatabaseCloser").getDeclaredField("terminated");
            terminated.setAccessible(true);
            terminated.setBoolean(null, true);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of H2 has another shutdown hook", e);
        }
    }
}
