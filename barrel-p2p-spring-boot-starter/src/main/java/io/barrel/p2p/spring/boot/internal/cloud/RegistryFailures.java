package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.internal.base.concurrent.Throwables;
import io.barrel.p2p.internal.base.memory.Throttle;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the failures of other discovery clients that a caller does not get, once a minute for each. Thread-safe. */
final class RegistryFailures {

    private static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.cloud.RegistryMisses");

    private static final int MAX_CLIENTS = 16;

    private final Throttle<Class<?>> throttle = new Throttle<>(TimeUnit.MINUTES.toMillis(1), MAX_CLIENTS);

    synchronized void log(Class<?> client, String name, Throwable failure) {
        if (throttle.tryAcquire(client, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))) {
            logger.warn(
                    "{} failed to look up {}, which the cluster knows too",
                    client.getName(),
                    name,
                    Throwables.printable(failure));
        }
    }
}
