package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.base.problem.Measurements;
import io.barrel.p2p.map.MapStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * The meters of maps, in any number of registries.
 *
 * <p>Any thread may call it, and the counters are in a copy-on-write list.
 */
final class MapMeters {

    private static final String PREFIX = "barrel.p2p.map.";

    private final Supplier<List<MapStatus>> maps;
    private final List<Counter> full = new CopyOnWriteArrayList<>();
    private final Measurements refusals = new Measurements(PREFIX + "full");

    MapMeters(Supplier<List<MapStatus>> maps) {
        this.maps = maps;
    }

    void bindTo(MeterRegistry registry) {
        Gauge.builder(PREFIX + "entries", maps, all -> sum(all.get(), MapStatus::entries))
                .description("Entries in all maps")
                .register(registry);
        Gauge.builder(PREFIX + "hidden", maps, all -> sum(all.get(), MapStatus::hidden))
                .description("Map entries that only a later release can read")
                .register(registry);
        full.add(Counter.builder(refusals.name())
                .description("Map writes refused for lack of capacity")
                .register(registry));
    }

    private static int sum(List<MapStatus> maps, ToIntFunction<MapStatus> count) {
        return maps.stream().mapToInt(count).sum();
    }

    /** A write was refused because the map is full. */
    void onRefused() {
        full.forEach(counter -> refusals.record(counter::increment));
    }
}
