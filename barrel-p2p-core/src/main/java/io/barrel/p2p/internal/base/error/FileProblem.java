package io.barrel.p2p.internal.base.error;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** What went wrong with a file, in words. The message of the JDK's exception is often the path alone. */
public final class FileProblem {

    private FileProblem() {}

    /** The reason, without the path. */
    public static String reason(IOException e) {
        if (e instanceof FileSystemException failure && failure.getReason() != null) {
            return failure.getReason();
        }
        if (e instanceof AccessDeniedException) {
            return "access is denied";
        }
        if (e instanceof NoSuchFileException) {
            return "there is no such file";
        }
        return e instanceof NotDirectoryException
                ? "it is not a directory"
                : e.getClass().getSimpleName() + " " + e.getMessage();
    }

    /** One sentence with the path and the reason, for any failure. */
    public static String of(Throwable e) {
        if (e instanceof FileSystemException failure && failure.getFile() != null) {
            String userHint = e instanceof AccessDeniedException ? " to the user that runs this node" : "";
            return failure.getFile() + ": " + reason(failure) + userHint;
        }
        return e.getMessage() == null || e instanceof Error ? e.toString() : e.getMessage();
    }
}
