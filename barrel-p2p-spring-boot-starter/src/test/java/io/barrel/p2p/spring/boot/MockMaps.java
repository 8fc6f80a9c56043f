package io.barrel.p2p.spring.boot;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.map.MapStatus;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.map.ReplicatedMaps;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.mockito.Mockito;

/** One map with a feature flag. */
public final class MockMaps {

    public final ReplicatedMaps maps = mock();
    public final ReplicatedMap<Object, Object> flags = mock();

    void reset() {
        Mockito.reset(maps, flags);
        stub();
    }

    void stub() {
        MapStatus status = mock();
        given(status.name()).willReturn("flags");
        given(status.entries()).willReturn(1);
        given(status.hidden()).willReturn(2);
        given(maps.maps()).willReturn(List.of(status));
        given(maps.map(any(), any(), any())).willReturn(flags);
        given(maps.map(any(), any(), any(), any())).willReturn(flags);
        given(flags.snapshot())
                .willReturn(Map.of("beta".getBytes(StandardCharsets.UTF_8), "true".getBytes(StandardCharsets.UTF_8)));
        given(flags.put(any(), any())).willReturn(CompletableFuture.completedStage(null));
        given(flags.remove(any())).willReturn(CompletableFuture.completedStage(null));
    }
}
