package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.internal.base.concurrent.JoinableThreads;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Loads and verifies the node's classes while Spring creates other beans; a post-processor only so that it exists before
 * them. It initializes no class, so Netty reads no setting early.
 */
final class ClassPreloader implements BeanPostProcessor, InitializingBean, AutoCloseable {

    private static final ClassLoader LOADER = ClassPreloader.class.getClassLoader();
    private static final String MAINTAINED = "io.barrel.p2p.internal.io.quic.netty.QuicTransport";

    /** The types of their fields lead to the others. */
    static final List<String> ROOTS = List.of(
            "io.barrel.p2p.BarrelP2p",
            "io.barrel.p2p.internal.runtime.engine.NodeEngine",
            "io.barrel.p2p.internal.state.schedule.ScheduleReplica",
            ClassUtils.isPresent(MAINTAINED, LOADER) ? MAINTAINED : "io.barrel.p2p.internal.io.quic.QuicTransport",
            "io.netty.channel.epoll.EpollDatagramChannel",
            "io.netty.buffer.AdaptiveByteBufAllocator");

    private final JoinableThreads threads = JoinableThreads.daemons("barrel-p2p-preload");
    private final Set<String> visited = new HashSet<>();

    @Override
    public void afterPropertiesSet() {
        if (Runtime.getRuntime().availableProcessors() > 1 && !NativeDetector.inNativeImage()) {
            threads.newThread(() -> ROOTS.forEach(this::load)).start();
        }
    }

    private void load(String name) {
        if ((name.startsWith("io.barrel.") || name.startsWith("io.netty.")) && visited.add(name)) {
            try {
                for (Field field : Class.forName(name, false, LOADER).getDeclaredFields()) {
                    load(field.getType().getName());
                }
            } catch (ClassNotFoundException | LinkageError e) {
                LoggerFactory.getLogger(ClassPreloader.class).debug("{} is not preloaded: {}", name, e.toString());
            }
        }
    }

    @Override
    public void close() {
        threads.join(5_000);
    }
}
