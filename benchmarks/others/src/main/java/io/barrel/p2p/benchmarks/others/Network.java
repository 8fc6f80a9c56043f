package io.barrel.p2p.benchmarks.others;

import java.net.InetSocketAddress;
import java.util.List;

/** Where the members of a cluster run, by their numbers from 0. */
interface Network extends AutoCloseable {

    /** For so many members: {@link Namespaces} if property {@code bench.namespaces} is true, else loopback. */
    static Network chosen(int members) {
        return Namespaces.CHOSEN ? Namespaces.create(members) : new Loopback(Place.free(members));
    }

    InetSocketAddress address(int member);

    /** What stands before the command of a member. */
    List<String> launcher(int member);

    @Override
    void close();

    /** All members share the loopback interface. */
    record Loopback(List<InetSocketAddress> addresses) implements Network {

        @Override
        public InetSocketAddress address(int member) {
            return addresses.get(member);
        }

        @Override
        public List<String> launcher(int member) {
            return List.of();
        }

        @Override
        public void close() {}
    }
}
