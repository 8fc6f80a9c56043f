package io.barrel.p2p.benchmarks.others;

import com.hazelcast.core.Hazelcast;
import io.barrel.p2p.membership.HyParViewConfig;
import org.jgroups.JChannel;

/** The systems that are compared. */
enum Contender implements Variant.Subject {
    /** This library. */
    BARREL("Barrel P2P"),
    /** This library, as a full mesh. */
    BARREL_MESH("Barrel P2P, mesh"),
    /** JGroups over TCP and TLS. */
    JGROUPS("JGroups " + version(JChannel.class) + ", TLS"),
    /** Hazelcast's open edition, which has no TLS. */
    HAZELCAST("Hazelcast " + version(Hazelcast.class) + ", no TLS");

    private final String title;

    Contender(String title) {
        this.title = title;
    }

    private static String version(Class<?> library) {
        return library.getPackage().getImplementationVersion();
    }

    @Override
    public String title() {
        return title;
    }

    Calls calls() {
        return switch (this) {
            case BARREL, BARREL_MESH -> new BarrelCalls();
            case JGROUPS -> new JGroupsCalls();
            case HAZELCAST -> new HazelcastCalls();
        };
    }

    Clusters clusters() {
        return switch (this) {
            case BARREL -> new BarrelClusters(HyParViewConfig.builder().build());
            case BARREL_MESH ->
                new BarrelClusters(HyParViewConfig.builder().activeSize(24).build());
            case JGROUPS -> new JGroupsClusters();
            case HAZELCAST -> new HazelcastClusters();
        };
    }
}
