package io.barrel.p2p.benchmarks.others;

import static java.util.Map.entry;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.apache.pekko.actor.ActorSystem;

/** Pekko Cluster with Artery over TCP and TLS. */
final class Pekkos {

    private static final String NAME = "benchmarks";

    private Pekkos() {}

    /** Starts a member that is bound to one address and finds others by address only. */
    static ActorSystem start(Place place) {
        String keys = Keys.in(place.directory()).file().toString();
        String tls = "pekko.remote.artery.ssl.config-ssl-engine.";
        Config config = ConfigFactory.parseMap(Map.ofEntries(
                entry("pekko.actor.provider", "cluster"),
                entry("pekko.loglevel", "WARNING"),
                entry("pekko.remote.artery.transport", "tls-tcp"),
                entry("pekko.remote.artery.canonical.hostname", place.host()),
                entry("pekko.remote.artery.canonical.port", place.port()),
                entry(tls + "key-store", keys),
                entry(tls + "key-store-password", Keys.PASSWORD),
                entry(tls + "key-password", Keys.PASSWORD),
                entry(tls + "trust-store", keys),
                entry(tls + "trust-store-password", Keys.PASSWORD),
                entry(
                        "pekko.cluster.seed-nodes",
                        place.addresses().stream().map(Pekkos::address).toList()),
                // Without one, a member that is gone stays a member.
                entry(
                        "pekko.cluster.downing-provider-class",
                        "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider")));
        return ActorSystem.create(NAME, config.withFallback(ConfigFactory.load()));
    }

    /** The address of the member at {@code host:port}. */
    static String address(String place) {
        return "pekko://" + NAME + "@" + place;
    }
}
