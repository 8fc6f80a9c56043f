package io.barrel.p2p.internal.io.disk;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** A file system on which some steps fail. */
public final class FailingFileOperations {

    private FailingFileOperations() {}

    /** Counts the failures; with {@code everAfter}, all steps from that one on fail. */
    public static SecureFiles failingAt(int step, boolean everAfter, AtomicInteger failures) {
        AtomicInteger taken = new AtomicInteger();
        return failingIf(() -> {
            int now = taken.getAndIncrement();
            boolean fails = now == step || (everAfter && now > step);
            if (fails) {
                failures.incrementAndGet();
            }
            return fails;
        });
    }

    /** Asked before each step. Nothing is really forced. */
    static SecureFiles failingIf(BooleanSupplier full) {
        FileOperations disk = PlatformFileOperations.ofPlatform();
        return new SecureFiles((FileOperations) Proxy.newProxyInstance(
                FileOperations.class.getClassLoader(),
                new Class<?>[] {FileOperations.class},
                (proxy, method, arguments) -> {
                    if (!method.getName().equals("posix") && full.getAsBoolean()) {
                        throw new IOException("no space left on device");
                    }
                    if (method.getName().startsWith("force")) {
                        return null;
                    }
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
