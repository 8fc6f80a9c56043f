package io.barrel.p2p.test;

import io.barrel.p2p.map.ReplicatedMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A scenario of full nodes that also write to a map of the application in all ways there are. At the end all read the
 * same, and nothing of a node that is gone.
 */
final class MapScenario extends FullStackScenario {

    private static final String MAP = "flags";
    private static final int KEYS = 5;

    MapScenario(long seed) {
        super(seed);
    }

    private ReplicatedMap<String, String> map(int node) {
        return SimMaps.map(cluster(), node, MAP);
    }

    @Override
    void step() {
        if (random().nextInt(3) != 0) {
            super.step();
            return;
        }
        int one = random().nextInt(size());
        int what = 90 + random().nextInt(8);
        String key = "key-" + random().nextInt(KEYS);
        addToTrace(what, one, 0);
        if (!cluster().isUp(one)) {
            return;
        }
        ReplicatedMap<String, String> map = map(one);
        String value = "of " + one + " at " + cluster().now();
        switch (what) {
            case 90 -> map.remove(key);
            case 91 -> map.clear();
            case 92 -> map.put(key, value, Duration.ofMillis(1 + random().nextInt(60_000)));
            case 93, 94 -> map.putEphemeral("here-" + one, name(one).value());
            default -> map.put(key, value);
        }
    }

    @Override
    List<String> faults() {
        List<String> faults = new ArrayList<>(super.faults());
        if (faults.isEmpty()) {
            cluster().settle(Duration.ofMinutes(2));
            Set<Map<String, String>> read = new HashSet<>();
            present().forEach(node -> read.add(map(node).snapshot()));
            if (read.size() > 1) {
                faults.add("different maps: " + read);
            }
            Set<String> present = new HashSet<>();
            present().forEach(node -> present.add(name(node).value()));
            read.forEach(map -> map.forEach((key, value) -> {
                if (key.startsWith("here-") && !present.contains(value)) {
                    faults.add(value + " is gone, and its value is not");
                }
            }));
        }
        return faults;
    }
}
