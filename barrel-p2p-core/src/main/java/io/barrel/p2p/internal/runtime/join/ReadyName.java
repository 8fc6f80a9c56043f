package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.replica.PartConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The DNS name that lists only the pods that are ready.
 *
 * @param resolver the addresses of a name or an address; none if it does not resolve. It may block
 */
public record ReadyName(String name, Function<String, Set<String>> resolver) implements PartConfig {

    /** Uses the resolver of the host. */
    public ReadyName(String name) {
        this(name, ReadyName::resolve);
    }

    private static Set<String> resolve(String name) {
        try {
            return Arrays.stream(InetAddress.getAllByName(name))
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.toSet());
        } catch (UnknownHostException e) {
            // A Kubernetes service without ready pods has no DNS record. Only a look-up of the peers' name can tell
            // that from a failure of DNS.
            return Set.of();
        }
    }
}
