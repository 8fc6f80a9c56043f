package io.barrel.p2p.store;

import io.barrel.p2p.loop.Request;
import io.barrel.p2p.node.NodeOutput;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The changes of one transaction, the last one of each key, and the requests that wait for them. An entry that is
 * added and deleted before it was written leaves nothing: otherwise the batch would grow for as long as the disk
 * fails. On the loop.
 */
final class Batch {

    private final Map<Place, NodeOutput.Keep> changes = new LinkedHashMap<>();
    private final Set<String> parts = new HashSet<>();
    private final List<Request<Void>> requests = new ArrayList<>();
    private final Deque<Aside> toSetAside = new ConcurrentLinkedDeque<>();
    private long bytes;

    /** Entries of a replicated state that go to a file of their own, before the changes delete them. */
    record Aside(String part, List<ReplicaEntry> entries) {}

    private record Place(String part, ByteString key) {}

    void add(NodeOutput.Keep change) {
        Place place = new Place(change.part(), change.key());
        NodeOutput.Keep before = changes.get(place);
        boolean isNew = before == null ? change.isNew() : before.isNew();
        bytes -= before == null ? 0 : bytes(before);
        if (isNew && change.entry() == null) {
            changes.remove(place);
        } else {
            changes.put(place, new NodeOutput.Keep(change.part(), change.key(), change.entry(), isNew));
            bytes += bytes(change);
        }
        parts.add(change.part());
    }

    private static long bytes(NodeOutput.Keep change) {
        return change.entry() == null ? change.key().size() : change.entry().bytes();
    }

    /** Whether it has a change of the same key. */
    boolean hasKeyOf(NodeOutput.Keep change) {
        return changes.containsKey(new Place(change.part(), change.key()));
    }

    /** Removes its change of the same key; returns whether there was one. */
    boolean removeKeyOf(NodeOutput.Keep change) {
        NodeOutput.Keep before = changes.isEmpty() ? null : changes.remove(new Place(change.part(), change.key()));
        bytes -= before == null ? 0 : bytes(before);
        return before != null;
    }

    /** Moves its oldest changes to another batch, at most that many. */
    void moveTo(Batch other, int most) {
        for (NodeOutput.Keep change : changes.values().stream().limit(most).toList()) {
            removeKeyOf(change);
            other.add(change);
        }
    }

    /** Adds the changes and requests of a later batch. */
    void addAll(Batch later) {
        later.changes.values().forEach(this::add);
        requests.addAll(later.requests);
        toSetAside.addAll(later.toSetAside);
    }

    /** The entries to set aside; the caller removes the head once it has written it. */
    Deque<Aside> toSetAside() {
        return toSetAside;
    }

    /** Adds a request that waits for this batch. */
    void add(Request<Void> request) {
        requests.add(request);
    }

    /** Removes and returns the requests. */
    List<Request<Void>> takeRequests() {
        List<Request<Void>> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    /** Whether it has a change of that replicated state. */
    boolean concerns(String part) {
        return parts.contains(part);
    }

    /** Whether a request waits for this batch. */
    boolean isAwaited() {
        return !requests.isEmpty();
    }

    boolean isEmpty() {
        return changes.isEmpty() && requests.isEmpty() && toSetAside.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    /** The changes. The result must not be used while more are added. */
    Collection<NodeOutput.Keep> changes() {
        return changes.values();
    }
}
