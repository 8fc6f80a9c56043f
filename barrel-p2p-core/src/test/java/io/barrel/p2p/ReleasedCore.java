package io.barrel.p2p;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/** Runs nodes of e3651f1 in this JVM. They share its libraries and its log, and no class of today's core. */
final class ReleasedCore extends URLClassLoader {

    /** Unpacks the core into a directory. */
    ReleasedCore(Path directory) throws IOException {
        super(
                new URL[] {
                    Release.V_E3651F1.unpackCore(directory).toUri().toURL(),
                    StateNodeProgram.class.getProtectionDomain().getCodeSource().getLocation()
                },
                StateNode.class.getClassLoader());
    }

    StateNode start(String name, Path directory, List<String> contacts, Clock clock, int speed) {
        return (StateNode) create(StateNodeProgram.class, name, directory, contacts, clock, speed);
    }

    /** Calls the only constructor of a program, whose class is reloaded for the released core. */
    Object create(Class<?> program, Object... arguments) {
        try {
            Constructor<?> constructor = loadClass(program.getName()).getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(program.getSimpleName() + " did not start on the released core", e);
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
