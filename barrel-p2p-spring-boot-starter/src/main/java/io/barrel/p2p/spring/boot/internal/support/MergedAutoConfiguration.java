package io.barrel.p2p.spring.boot.internal.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.HashSet;
import java.util.Set;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Marks a class that stands in for {@code P2pCapabilitiesAutoConfiguration}: it has the same order and imports the same
 * configuration. Of that, a former auto-configuration gets the beans that were {@linkplain MovedFrom moved from} it.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@AutoConfiguration(
        afterName = {
            "io.barrel.p2p.spring.boot.autoconfigure.P2pEndpointAutoConfiguration",
            "io.barrel.p2p.spring.boot.autoconfigure.P2pListenerAutoConfiguration"
        },
        beforeName = {
            "io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration",
            "org.springframework.boot.cache.autoconfigure.CachesEndpointAutoConfiguration"
        })
@Import(MergedAutoConfiguration.Selector.class)
public @interface MergedAutoConfiguration {

    /** Imports the configuration of the capabilities, and records which classes do so. */
    final class Selector implements ImportSelector {

        private static final String IMPORTERS = Importers.class.getName();

        private final SingletonBeanRegistry beans;

        Selector(BeanFactory beans) {
            this.beans = (SingletonBeanRegistry) beans;
        }

        @Override
        public String[] selectImports(AnnotationMetadata importer) {
            if (!beans.containsSingleton(IMPORTERS)) {
                beans.registerSingleton(IMPORTERS, new Importers(new HashSet<>()));
            }
            importers(beans).add(importer.getClassName());
            return new String[] {"io.barrel.p2p.spring.boot.autoconfigure.CapabilitiesConfiguration"};
        }

        static Set<String> importers(SingletonBeanRegistry beans) {
            return beans.getSingleton(IMPORTERS) instanceof Importers importers ? importers.names() : Set.of();
        }

        private record Importers(Set<String> names) {}
    }
}
