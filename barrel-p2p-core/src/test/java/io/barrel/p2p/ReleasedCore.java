package io.barrel.p2p;

import io.barrel.testsupport.Release;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/** Runs nodes of the previous release in this JVM, with today's libraries and log but no class of today's core. */
final class ReleasedCore extends URLClassLoader {

    /** Unpacks the core into a directory. */
    ReleasedCore(Path directory) throws IOException {
        super(
                "released",
                new URL[] {
                    Release.unpackJar("core", directory).toUri().toURL(),
                    StateNodeProgram.class.getProtectionDomain().getCodeSource().getLocation()
                },
                StateNode.class.getClassLoader());
    }

    /** Starts a {@link StateNodeProgram} without a scope, whose class is reloaded for the released core. */
    StateNode start(String name, Path directory, List<String> contacts, Clock clock) {
        try {
            Constructor<?> constructor =
                    loadClass(StateNodeProgram.class.getName()).getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return (StateNode) constructor.newInstance(name, directory, contacts, clock, false);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(name + " did not start on the released core", e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.barrel.") || name.equals(StateNode.class.getName())) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
