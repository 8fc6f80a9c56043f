package io.barrel.p2p.internal.io.disk;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Another process that takes the lock of a file if it can, prints whether it could, and stays until it is killed. */
final class LockHolder extends ChildProcess {

    private static final String HELD = "held";
    private static final String TAKEN = "taken";

    private final String answer;

    /** Starts the process and waits for its answer. */
    LockHolder(Path file, Path log) throws IOException {
        super(
                Command.lightJava()
                        .args(LockHolder.class.getName(), file.toString())
                        .interactive(),
                log);
        answer = String.valueOf(reader().readLine());
        if (!answer.equals(HELD) && !answer.equals(TAKEN)) {
            kill();
            throw new IOException("the other process said: " + answer + "\n" + output());
        }
    }

    boolean holdsTheLock() {
        return answer.equals(HELD);
    }

    public static void main(String[] args) throws IOException {
        try (FileChannel channel =
                FileChannel.open(Path.of(args[0]), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            System.out.println(channel.tryLock() == null ? TAKEN : HELD);
            System.in.read();
        }
    }
}
