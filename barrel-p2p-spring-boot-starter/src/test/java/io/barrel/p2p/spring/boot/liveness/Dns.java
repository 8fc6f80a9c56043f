package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.test.internal.memory.VirtualTime;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Two headless services, of all pods and of the ready ones, behind the caches of the server and of each process. */
final class Dns {

    static final String READY = "ready";
    private static final String PEERS = "peers";

    /** The JVM's default for names that do not resolve. */
    private static final int NEGATIVE_CACHE_SECONDS = 10;

    private final VirtualTime time;
    private final Setup setup;
    private final Cache server;

    boolean failing;
    boolean hasWildcard;

    /** What the resolver puts before each address. */
    String prefix = "";

    private record Answer(List<PeerAddress> addresses, long expiresAt) {}

    /** Reads {@code pods} whenever an answer has expired. */
    Dns(VirtualTime time, Setup setup, List<Pod> pods) {
        this.time = time;
        this.setup = setup;
        this.server = new Cache(
                setup.serverCache(),
                setup.serverCache(),
                name -> pods.stream()
                        .filter(pod -> name.equals(PEERS) || pod.isServing())
                        .map(pod -> pod.host.address())
                        .toList());
    }

    /** How long a process may see an answer that is out of date. */
    long staleMillis() {
        return (setup.serverCache() + Math.max(setup.jvmCache(), NEGATIVE_CACHE_SECONDS)) * 1_000L;
    }

    /** The resolver of one process. */
    final class Client implements DiscoveryBackend {

        private final Cache cache =
                new Cache(setup.jvmCache(), NEGATIVE_CACHE_SECONDS, name -> failing ? List.of() : server.get(name));

        @Override
        public String name() {
            return "dns";
        }

        @Override
        public List<Contact> contacts() throws IOException {
            List<PeerAddress> addresses = cache.get(PEERS);
            if (addresses.isEmpty()) {
                throw new UnknownHostException(PEERS);
            }
            return addresses.stream().map(address -> new Contact(null, address)).toList();
        }

        /** The addresses of {@link #READY}, which are none if DNS fails. Any other host is an address. */
        Set<String> resolve(String host) {
            if (!host.equals(READY)) {
                return Set.of(prefix + host);
            }
            Set<String> ready = cache.get(READY).stream()
                    .map(address -> prefix + address.host())
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            return ready.isEmpty() && hasWildcard && !failing ? Set.of("192.0.2.1") : ready;
        }
    }

    private final class Cache {

        private final Map<String, Answer> answers = new HashMap<>();
        private final int seconds;
        private final int negativeSeconds;
        private final Function<String, List<PeerAddress>> source;

        Cache(int seconds, int negativeSeconds, Function<String, List<PeerAddress>> source) {
            this.seconds = seconds;
            this.negativeSeconds = negativeSeconds;
            this.source = source;
        }

        List<PeerAddress> get(String name) {
            Answer answer = answers.get(name);
            if (answer == null || answer.expiresAt() <= time.now()) {
                List<PeerAddress> addresses = source.apply(name);
                answer = new Answer(addresses, time.now() + (addresses.isEmpty() ? negativeSeconds : seconds) * 1_000L);
                answers.put(name, answer);
            }
            return answer.addresses();
        }
    }
}
