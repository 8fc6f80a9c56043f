package com.example.war;

import static com.example.war.TomcatProcess.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ReferenceCounted;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/**
 * Why {@link TomcatProcess} and the manual turn off Netty's Flight Recorder events. Since 4.2.20, Netty's allocators
 * add a listener to the JDK's {@code FlightRecorder}, and remove it only when a recorder is first used.
 */
class NettyLeakIT {

    private static final String JFR_ENABLED = "io.netty.jfr.enabled";

    @Test
    void nettyAlonePinsItsClassLoaderUnlessItsFlightRecorderEventsAreOff() throws Exception {
        WeakReference<ClassLoader> withEvents = loadAllocator();
        WeakReference<ClassLoader> withoutEvents;
        System.setProperty(JFR_ENABLED, "false");
        try {
            withoutEvents = loadAllocator();
        } finally {
            System.clearProperty(JFR_ENABLED);
        }

        await().atMost(PATIENCE).until(() -> {
            System.gc();
            return withoutEvents.refersTo(null);
        });

        assertThat(withEvents.get())
                .as("Netty's class loader; if it is gone, remove %s from TomcatProcess and packaging.md", JFR_ENABLED)
                .isNotNull();
    }

    /** Uses a thread that ends, because Netty leaves a thread-local value on it. */
    private static WeakReference<ClassLoader> loadAllocator() throws Exception {
        URL[] jars = {jar(ByteBufAllocator.class), jar(ReferenceCounted.class)};
        try (URLClassLoader loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            FutureTask<?> load = new FutureTask<>(() -> Class.forName(ByteBufAllocator.class.getName(), true, loader));
            new Thread(load).start();
            load.get();
            return new WeakReference<>(loader);
        }
    }

    private static URL jar(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
