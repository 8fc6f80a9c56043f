package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.internal.io.disk.NativeDirectory.Library;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives Netty a {@link NativeDirectory}. Netty fixes its directory when it loads its first native library, for
 * whomever, so the choice is made once, and as early as possible. Any thread may call it; the monitor of the class
 * guards the choice.
 */
public final class NettyDirectory {

    private static final String LOADER = "io.netty.util.internal.NativeLibraryLoader";

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.NettyDirectory");

    private static boolean chosen;
    private static @Nullable String problem;

    private NettyDirectory() {}

    /** Chooses the directory, unless that is done. Leaves Netty alone if its own choice works. */
    public static synchronized void choose(Path dataDirectory) {
        if (chosen) {
            return;
        }
        NativeDirectory directory = NativeDirectory.choose(Library.NETTY, dataDirectory);
        chosen = directory.path() != null;
        problem = chosen ? null : directory.problems();
        if (directory.isFallback()) {
            try {
                directory.initialize(() -> Class.forName(LOADER));
                Path used = directoryInUse();
                if (used.equals(directory.path())) {
                    directory.logFallback();
                } else {
                    problem = directory.problems() + ", and Netty was set to " + used + " before the node started";
                }
            } catch (ReflectiveOperationException | IOException | InaccessibleObjectException | LinkageError e) {
                // If QUIC cannot be loaded then, that failure is reported.
                log.atDebug().setCause(e).log("The directory of Netty's native libraries is not known");
            }
        }
    }

    private static Path directoryInUse() throws ReflectiveOperationException {
        Field field = Class.forName(LOADER).getDeclaredField("WORKDIR");
        field.setAccessible(true);
        return ((File) field.get(null)).toPath();
    }

    /** Why Netty has no directory that works, as a clause; empty if it has one, or none was chosen yet. */
    public static synchronized Optional<String> problem() {
        return Optional.ofNullable(problem);
    }
}
