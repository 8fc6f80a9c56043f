package io.barrel.p2p;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.commons.SimpleRemapper;

/** Runs nodes of a release in this JVM. They share its libraries and its log, and no class of today's core. */
final class ReleasedCore extends URLClassLoader {

    private static final String RELEASED = "io/barrel/p2p/";
    private static final String INTERNAL = RELEASED + "internal/";

    /** The internals that {@link TimeLapseRuntime} uses, and their names in e3651f1. */
    private static final Remapper E3651F1_NAMES = new SimpleRemapper(
            Opcodes.ASM9,
            Map.of(
                    INTERNAL + "runtime/QuicRuntime", RELEASED + "QuicRuntime",
                    INTERNAL + "runtime/engine/NodeRuntime", RELEASED + "engine/NodeRuntime",
                    INTERNAL + "runtime/engine/BoundTransport", RELEASED + "engine/BoundTransport",
                    INTERNAL + "runtime/engine/BoundTransport$Opener", RELEASED + "engine/BoundTransport$Door",
                    INTERNAL + "runtime/engine/BoundTransport.opener()L" + INTERNAL
                                    + "runtime/engine/BoundTransport$Opener;",
                            "door",
                    INTERNAL + "io/link/Loop", RELEASED + "transport/Loop",
                    INTERNAL + "io/link/Loop$Cancellable", RELEASED + "transport/Loop$Cancellable",
                    INTERNAL + "io/link/Transport", RELEASED + "transport/Transport",
                    INTERNAL + "io/link/TransportConfig", RELEASED + "transport/TransportConfig"));

    private final Release release;

    /** Unpacks the core into a directory. */
    ReleasedCore(Release release, Path directory) throws IOException {
        super(
                release.name(),
                new URL[] {
                    release.unpackCore(directory).toUri().toURL(),
                    StateNodeProgram.class.getProtectionDomain().getCodeSource().getLocation()
                },
                StateNode.class.getClassLoader());
        this.release = release;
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

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        boolean usesInternals =
                name.startsWith(TimeLapseRuntime.class.getName()) || name.startsWith(StateNodeProgram.class.getName());
        if (release != Release.V_E3651F1 || !usesInternals) {
            return super.findClass(name);
        }
        try (InputStream compiled = getResourceAsStream(name.replace('.', '/') + ".class")) {
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(compiled).accept(new ClassRemapper(writer, E3651F1_NAMES), 0);
            byte[] remapped = writer.toByteArray();
            return defineClass(name, remapped, 0, remapped.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
