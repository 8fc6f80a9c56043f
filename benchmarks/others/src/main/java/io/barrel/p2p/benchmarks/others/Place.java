package io.barrel.p2p.benchmarks.others;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where a member of a cluster is. Its port is also its name: no other member has it.
 *
 * @param address to which it binds
 * @param contacts those that it looks for, which may include itself
 * @param directory which all members know: it has the {@link Keys}
 */
record Place(InetSocketAddress address, List<InetSocketAddress> contacts, Path directory) {

    /** The first member of a cluster on loopback. */
    static Place first(Path directory) {
        InetSocketAddress address = free();
        return new Place(address, List.of(address), directory);
    }

    /** One that joins the member at that port of loopback. */
    static Place joining(String port, Path directory) {
        return new Place(free(), List.of(loopback(Integer.parseInt(port))), directory);
    }

    /** The place whose {@link #arguments} these are. */
    static Place of(List<String> arguments, Path directory) {
        List<InetSocketAddress> all = arguments.stream()
                .map(text -> text.split(":", -1))
                .map(parts -> new InetSocketAddress(parts[0], Integer.parseInt(parts[1])))
                .toList();
        return new Place(all.get(0), all.subList(1, all.size()), directory);
    }

    /** An address on loopback that is free now. */
    private static InetSocketAddress free() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return loopback(socket.getLocalPort());
        } catch (IOException e) {
            throw new IllegalStateException("No port is free", e);
        }
    }

    static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** An address and contacts, for the command line of a process. */
    static List<String> arguments(InetSocketAddress address, List<InetSocketAddress> contacts) {
        return Stream.concat(Stream.of(address), contacts.stream())
                .map(Place::text)
                .toList();
    }

    static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    String host() {
        return address.getAddress().getHostAddress();
    }

    int port() {
        return address.getPort();
    }

    /** The contacts as {@code host:port}. */
    List<String> addresses() {
        return contacts.stream().map(Place::text).toList();
    }
}
