package io.barrel.p2p.internal.state.map;

import io.barrel.p2p.internal.protocol.replica.Incarnations;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The keys whose values last only while their writer runs, by writer. On the loop. */
final class EphemeralKeys {

    private final Incarnations incarnations;
    private final Map<NodeId, Written> writers = new HashMap<>();

    /** The keys of one writer, and what was assumed of it when their values were shown or hidden. */
    private record Written(Set<ByteString> keys, Set<Presence> assumed) {}

    private record Presence(long incarnation, boolean present) {}

    EphemeralKeys(Incarnations incarnations) {
        this.incarnations = incarnations;
    }

    /** Adds a key; returns whether its writer is present in that incarnation. */
    boolean add(NodeId writer, long incarnation, ByteString key) {
        boolean present = incarnations.isPresent(writer, incarnation);
        Written written = writers.computeIfAbsent(writer, node -> new Written(new HashSet<>(), new HashSet<>()));
        written.keys().add(key);
        written.assumed().add(new Presence(incarnation, present));
        return present;
    }

    void remove(NodeId writer, ByteString key) {
        Written written = writers.get(writer);
        if (written != null && written.keys().remove(key) && written.keys().isEmpty()) {
            writers.remove(writer);
        }
    }

    /** The keys of a writer; changes with them. */
    Set<ByteString> of(NodeId writer) {
        Written written = writers.get(writer);
        return written == null ? Set.of() : written.keys();
    }

    /** Whether {@link #add} would now answer otherwise for a key of that writer. If so, all must be added again. */
    boolean pollOutdated(NodeId writer) {
        Written written = writers.get(writer);
        if (written == null
                || written.assumed().stream()
                        .allMatch(was -> was.present() == incarnations.isPresent(writer, was.incarnation()))) {
            return false;
        }
        written.assumed().clear();
        return true;
    }
}
