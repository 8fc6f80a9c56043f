package io.barrel.p2p.benchmarks.others;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;

/** Hazelcast's open edition, which has no TLS. */
final class Hazelcasts {

    private Hazelcasts() {}

    /**
     * The configuration of a member that is bound to one address, has no telemetry, and finds others by address only.
     */
    static Config configuration(Place place) {
        Config config = new Config()
                .setClusterName("benchmarks")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.logging.type", "slf4j");
        NetworkConfig network = config.getNetworkConfig().setPort(place.port()).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface(place.host());
        JoinConfig join = network.getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(place.addresses());
        return config;
    }
}
