package io.barrel.p2p.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts and stops a process that runs {@link Peer}. */
final class OtherProcess implements AutoCloseable {

    private final Process process;
    private final Peer.Ready ready;

    private OtherProcess(Process process, Peer.Ready ready) {
        this.process = process;
        this.ready = ready;
    }

    /**
     * Starts the process with the same Java and class path as this one, and waits until it listens.
     *
     * @param base directory in which data directories are created
     * @param log file for its log
     */
    static OtherProcess start(Path base, Path log, Codec codec) {
        try {
            Files.createDirectories(log.toAbsolutePath().getParent());
            Process process = Jvm.of(Peer.class, List.of(), List.of(base.toString(), codec.name()))
                    .redirectError(log.toFile())
                    .start();
            try {
                return new OtherProcess(process, ready(process, log));
            } catch (IOException | RuntimeException e) {
                process.destroyForcibly();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Peer.Ready ready(Process process, Path log) throws IOException {
        BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
        String line = out.readLine();
        if (line == null) {
            throw new IOException("The other process ended before it was ready; see " + log);
        }
        return Peer.Ready.parse(line);
    }

    /** The ports and contacts at which it listens. */
    Peer.Ready ready() {
        return ready;
    }

    /** Closes its standard input, which makes it stop. */
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            if (process.waitFor(Side.PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
        throw new IllegalStateException("The other process did not end");
    }
}
