package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Entries of five maps, which at the limit are all as full as the default of {@code max-entries} allows. */
final class MapItems implements Items {

    private final List<ReplicatedMap<String, String>> maps;
    private final int size;

    MapItems(BarrelP2p node, int size) {
        this.maps = IntStream.range(0, 5)
                .mapToObj(i -> node.maps().map("map-" + i, MapFormat.TEXT, MapFormat.TEXT))
                .toList();
        this.size = size;
    }

    @Override
    public CompletionStage<?> write(int item) {
        return map(item).put("key-" + item, "value-" + item);
    }

    @Override
    public BitSet inventory() {
        return Items.matching(
                size, item -> map(item).get("key-" + item).orElse("").equals("value-" + item));
    }

    private ReplicatedMap<String, String> map(int item) {
        return maps.get(item % maps.size());
    }
}
