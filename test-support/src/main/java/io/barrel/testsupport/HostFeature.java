package io.barrel.testsupport;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What some operating systems, file systems or users lack. Each is found by trying it, once per JVM. */
public enum HostFeature {
    POSIX_MODES,
    SYMBOLIC_LINKS,
    CASE_SENSITIVE_FILE_NAMES,
    QUESTION_MARKS_IN_FILE_NAMES,
    DELETION_OF_OPEN_FILES,
    /** {@code /proc} lists the files and sockets of a process. */
    PROC_FILE_SYSTEM,
    IPV6_LOOPBACK,
    /** All of 127.0.0.0/8 is this host. */
    LOOPBACK_RANGE,
    /** A wildcard socket that is already bound can share its port with a socket on any address of 127.0.0.0/8. */
    SHARED_UDP_PORTS,
    /** A connected socket learns that its datagram met a closed port. */
    ICMP_PORT_UNREACHABLE,
    /** A bash that sees the files of this JVM, unlike that of WSL, and has the programs that the manual uses. */
    BASH;

    private static final Map<HostFeature, Boolean> PRESENT = new ConcurrentHashMap<>();

    public boolean isPresent() {
        return PRESENT.computeIfAbsent(this, HostFeature::probe);
    }

    private boolean probe() {
        try {
            Path file = Files.createTempFile("probe", null);
            try {
                return works(file);
            } catch (IOException | InvalidPathException | UnsupportedOperationException absent) {
                return false;
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean works(Path file) throws IOException {
        return switch (this) {
            case POSIX_MODES -> !Files.getPosixFilePermissions(file).isEmpty();
            case SYMBOLIC_LINKS -> Files.deleteIfExists(Files.createSymbolicLink(Path.of(file + ".link"), file));
            case CASE_SENSITIVE_FILE_NAMES ->
                !Files.exists(Path.of(file.toString().replace("probe", "PROBE")));
            case QUESTION_MARKS_IN_FILE_NAMES -> Files.deleteIfExists(Files.createFile(Path.of(file + "?")));
            case DELETION_OF_OPEN_FILES -> {
                try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                    yield Files.deleteIfExists(file) && open.getFD().valid();
                }
            }
            case PROC_FILE_SYSTEM -> Files.isSymbolicLink(Path.of("/proc/self/fd/0"));
            case IPV6_LOOPBACK -> binds("::1", 0);
            case LOOPBACK_RANGE -> binds("127.0.1.2", 0);
            case SHARED_UDP_PORTS -> {
                try (DatagramSocket wildcard = new DatagramSocket()) {
                    wildcard.setReuseAddress(true);
                    yield binds("127.0.1.2", wildcard.getLocalPort());
                }
            }
            case ICMP_PORT_UNREACHABLE -> reportsClosedPort();
            case BASH -> {
                String script = "test -f '" + file + "' && hash base64 curl grep head jq tar";
                yield Command.isInstalled("bash")
                        && Command.of("bash").run(script).code() == 0;
            }
        };
    }

    private static boolean reportsClosedPort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            try (DatagramSocket peer = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                socket.connect(peer.getLocalSocketAddress());
            }
            socket.setSoTimeout(1_000);
            socket.send(new DatagramPacket(new byte[1], 1));
            socket.receive(new DatagramPacket(new byte[1], 1));
            return false;
        } catch (PortUnreachableException expected) {
            return true;
        }
    }

    private static boolean binds(String address, int port) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(null)) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, port));
            return socket.isBound();
        }
    }
}
