package io.barrel.p2p.spring.boot.map;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.absent;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.await;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.requireSynchronized;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.whileRunning;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.client.map.MapsClient;
import io.barrel.p2p.internal.client.map.RawEntry;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.map.MapStatus;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationCall;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import io.barrel.p2p.spring.boot.internal.method.RawPayload;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Shows the contents of the maps, and lets an operator change them. */
@RegisterReflectionForBinding({MapsDescriptor.class, MapsDescriptor.Content.class, MapsDescriptor.Change.class})
final class MapContributor implements EndpointContributor {

    private final BarrelP2p node;
    private final ReplicatedMaps maps;
    private final Supplier<P2pMaps> typed;
    private final MapProperties properties;
    private final OperationAudit audit;

    MapContributor(
            BarrelP2p node,
            ReplicatedMaps maps,
            Supplier<P2pMaps> typed,
            MapProperties properties,
            OperationAudit audit) {
        this.node = node;
        this.maps = maps;
        this.typed = typed;
        this.properties = properties;
        this.audit = audit;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.line("maps", () -> listed().size());
        endpoint.pagedSection("maps", paging -> MapsDescriptor.of(listed(), paging));
        endpoint.pagedEntries("maps/{map}", "map", "findKeys", this::content, "key");
        endpoint.operation("maps/{map}", "changeMap", this::change, "key", "value", "remove");
    }

    /** The maps with entries, and those that the application has opened, once this node knows that they are empty. */
    private List<MapStatus> listed() {
        Map<String, MapStatus> byName = new TreeMap<>();
        maps.maps().forEach(map -> byName.put(map.name(), map));
        if (maps instanceof MapsClient client && node.synchronization().status().hasBeenSynchronized()) {
            client.openedNames().forEach(name -> byName.putIfAbsent(name, new MapStatus(name, 0, 0)));
        }
        return List.copyOf(byName.values());
    }

    /** Keys as bytes: the node would index those of another format. */
    private ReplicatedMap<byte[], byte[]> open(String name) {
        MapOptions options = typed.get().options(name);
        return maps instanceof MapsClient client
                ? client.unlisted(name, MapFormat.BYTES, MapFormat.BYTES, options)
                : maps.map(name, MapFormat.BYTES, MapFormat.BYTES, options);
    }

    private MapsDescriptor.Content content(OperationCall call) {
        String name = call.entry();
        call.checkSearch("key");
        MapStatus status = listed().stream()
                .filter(map -> map.name().equals(name))
                .findAny()
                .orElseThrow(() -> absent(
                        node,
                        "unknown_map",
                        "There is nothing in a map '" + P2pOperationException.sanitize(name) + "'."));
        if (!call.seesData()) {
            return MapsDescriptor.Content.counts(status);
        }
        requireSynchronized(node);
        Stream<RawEntry> entries = maps instanceof MapsClient client
                ? client.entries(name)
                : open(name).snapshot().entrySet().stream().map(RawEntry::of);
        return MapsDescriptor.Content.of(
                status, entries, call.optionalKey("key"), Paging.of(call), properties.showValues());
    }

    private MapsDescriptor.Change change(OperationCall call) {
        String name = call.entry();
        String key = call.requiredKey("key");
        String value = call.optional("value");
        String base64 = call.optional("valueBase64");
        boolean keepExpiry = call.flag("keepExpiry");
        boolean remove = call.flag("remove");
        if (remove == (value != null || base64 != null) || (value != null && base64 != null)) {
            throw P2pOperationException.badRequest(
                    "missing_parameter",
                    "Send a JSON object with 'key' and one of 'value', 'valueBase64' and '\"remove\": true'.");
        }
        return whileRunning(node, () -> {
            if (keepExpiry) {
                requireSynchronized(node);
            }
            await(write(name, key, value(name, value, base64), keepExpiry));
            MapsDescriptor.Change change = new MapsDescriptor.Change(name, key, remove ? "removed" : "written");
            audit.record("P2P_MAP_CHANGED", Map.of("map", name, "key", key, "change", change.change()));
            return change;
        });
    }

    private @Nullable ByteBuffer value(String map, @Nullable String text, @Nullable String base64) {
        try {
            if (base64 != null) {
                return typed.get().value(map, Base64.getDecoder().decode(base64.strip()));
            }
            return text == null ? null : typed.get().value(map, text);
        } catch (IllegalArgumentException | PayloadException e) {
            throw P2pOperationException.badRequest(
                    "malformed_input", e.getMessage() + ". Send a value of the map's type; write an object as JSON.");
        }
    }

    private CompletionStage<Void> write(String name, String key, @Nullable ByteBuffer value, boolean keepExpiry) {
        try {
            ReplicatedMap<byte[], byte[]> map = open(name);
            byte[] bytes = RawPayload.bytes(typed.get().key(name, key));
            if (value == null) {
                return map.remove(bytes);
            }
            byte[] content = RawPayload.bytes(value);
            return keepExpiry ? map.putKeepingExpiry(bytes, content) : map.put(bytes, content);
        } catch (IllegalArgumentException e) {
            throw P2pOperationException.badRequest("malformed_input", e.getMessage() + ".");
        }
    }
}
