package io.barrel.p2p.sample;

import io.barrel.p2p.map.MapFullException;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.store.StoreException;
import java.util.concurrent.CompletionStage;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Switches features on all nodes: each reads properties from the map {@code properties} ({@code application.yaml}). */
@RestController
@RequestMapping("/api/features")
final class FeatureController {

    private final ReplicatedMap<String, String> properties;

    FeatureController(P2pMaps maps) {
        this.properties = maps.map("properties", String.class, String.class);
    }

    /** Responds when the change is on the disk of this node. */
    @PutMapping(path = "/sale", consumes = MediaType.APPLICATION_JSON_VALUE)
    @ResponseStatus(HttpStatus.ACCEPTED)
    CompletionStage<Void> sale(@RequestBody boolean on) {
        return properties.put("features.sale", Boolean.toString(on));
    }

    /** The change holds on all nodes, but not yet after a restart of all. */
    @ExceptionHandler(StoreException.class)
    @ResponseStatus(HttpStatus.ACCEPTED)
    void notOnDisk() {}

    @ExceptionHandler({MapFullException.class, IllegalStateException.class})
    ProblemDetail notSwitched(RuntimeException refused) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, String.valueOf(refused.getMessage()));
    }
}
