package io.barrel.p2p.internal.io.quic;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The open file descriptors of this process, as Linux reports them. */
final class FileDescriptors {

    private static final Path OPEN = Path.of("/proc/self/fd");

    private FileDescriptors() {}

    /** Counts the UDP sockets that were opened after this call and are still open. Older ones may close at any time. */
    static LongSupplier newUdpSockets() {
        List<String> before = targets().toList();
        return () -> udpSockets().filter(socket -> !before.contains(socket)).count();
    }

    private static Stream<String> udpSockets() {
        Set<String> udp = new HashSet<>();
        for (String table : new String[] {"/proc/self/net/udp", "/proc/self/net/udp6"}) {
            try (Stream<String> lines = Files.lines(Path.of(table))) {
                lines.skip(1).forEach(line -> udp.add("socket:[" + line.strip().split(" +", -1)[9] + "]"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return targets().filter(udp::contains);
    }

    /** All open descriptors. */
    static int count() {
        return (int) targets().count();
    }

    private static Stream<String> targets() {
        try (Stream<Path> open = Files.list(OPEN)) {
            return open.map(FileDescriptors::target).flatMap(Optional::stream).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty for one that was closed meanwhile. */
    private static Optional<String> target(Path descriptor) {
        try {
            return Optional.of(Files.readSymbolicLink(descriptor).toString());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
