package io.barrel.p2p.sample.launcher;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds free ports. Two processes that share a directory never get the same port, even before they listen on it,
 * because each locks a file named after its port.
 */
enum FreePorts {
    TCP {
        @Override
        Closeable bind(InetSocketAddress address) throws IOException {
            return new ServerSocket(address.getPort(), 1, address.getAddress());
        }
    },
    UDP {
        @Override
        Closeable bind(InetSocketAddress address) throws IOException {
            return new DatagramSocket(address);
        }
    };

    private static final int LAST = 65_535;

    abstract Closeable bind(InetSocketAddress address) throws IOException;

    /**
     * Claims the first free port from the given one on, until this process ends.
     *
     * @param address the address to listen on; null for all addresses
     */
    int claim(Path directory, @Nullable String address, int first) {
        for (int port = first; port <= LAST; port++) {
            FileLock lock = FileLocks.hold(directory, name().toLowerCase(Locale.ROOT) + "-" + port + ".lock");
            if (lock != null) {
                if (isFree(address, port)) {
                    return port;
                }
                FileLocks.release(lock);
            }
        }
        throw new IllegalStateException("No " + name() + " port is free from " + first + " on");
    }

    private boolean isFree(@Nullable String address, int port) {
        try {
            for (InetSocketAddress one : addresses(address, port)) {
                bind(one).close();
            }
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    /**
     * To check all addresses, localhost is also checked separately: on some systems one program can listen on localhost
     * and another on all addresses.
     */
    private static List<InetSocketAddress> addresses(@Nullable String address, int port) throws IOException {
        if (address != null) {
            return List.of(new InetSocketAddress(InetAddress.getByName(address), port));
        }
        return Stream.concat(
                        Stream.of(new InetSocketAddress(port)),
                        Stream.of(InetAddress.getAllByName("localhost"))
                                .map(local -> new InetSocketAddress(local, port)))
                .toList();
    }
}
