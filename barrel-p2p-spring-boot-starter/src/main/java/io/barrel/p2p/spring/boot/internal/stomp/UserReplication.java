package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.messaging.simp.user.SimpSession;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;

/**
 * Sends the sessions of local users to the other instances, and keeps theirs. Each side of a pair has a random epoch,
 * and begins a new one after any failure. A side that sees a new epoch drops its replica and sends everything again.
 * Otherwise only changed sessions travel, one request at a time. Any thread may call it, and nothing blocks. Its
 * monitor guards all changes of the peers, whose users and sessions are in concurrent maps that are read without it.
 */
final class UserReplication {

    /** Limits a request and its last session, which together must fit into a message. */
    private static final int MAX_BYTES = 256 << 10;

    private static final Logger log = LoggerFactory.getLogger(StompBridge.LOGGER);

    /** The session id, with an empty user name, that follows all sessions of a new epoch. */
    private static final String END = "";

    /** The users who may have come or gone, here or elsewhere. {@link Presence} removes them. */
    final Set<String> changedUsers = ConcurrentHashMap.newKeySet();

    private final SimpUserRegistry local;
    private final Map<NodeId, Peer> peers = new ConcurrentHashMap<>();
    private boolean warnedOfSize;

    UserReplication(SimpUserRegistry local) {
        this.local = local;
    }

    /** For each other instance, the destinations by user name, session id and subscription id. */
    Stream<Map<String, Map<String, Map<String, String>>>> replicas() {
        return peers.values().stream().map(peer -> peer.users);
    }

    /** Forgets the instances that are gone, and contacts those that are new or have failed. */
    synchronized void onInstances(Collection<NodeId> instances, Transport transport) {
        peers.values().stream().filter(peer -> !instances.contains(peer.node)).forEach(this::forget);
        instances.forEach(node -> flush(peers.computeIfAbsent(node, key -> new Peer(node, transport))));
    }

    private void forget(Peer peer) {
        if (peers.remove(peer.node, peer)) {
            changedUsers.addAll(peer.users.keySet());
        }
    }

    /** The other instance that lists a session; null if there is none. */
    @Nullable
    NodeId instanceOf(String session) {
        return peers.values().stream()
                .filter(peer -> peer.sessions.containsKey(session))
                .map(peer -> peer.node)
                .findAny()
                .orElse(null);
    }

    synchronized void onChanged(String user, String session) {
        changedUsers.add(user);
        for (Peer peer : peers.values()) {
            peer.changed.put(session, user);
            flush(peer);
        }
    }

    /** Whether all users that an instance had when it learned of this one have arrived. */
    synchronized boolean hasUsersOf(NodeId node) {
        Peer peer = peers.get(node);
        return peer != null && peer.complete;
    }

    synchronized void onRequest(NodeId from, ByteBuffer in) {
        Peer peer = peers.get(from);
        if (peer == null) {
            return; // the sender repeats everything when this instance contacts it
        }
        String epoch = Fields.readText(in);
        if (!epoch.equals(peer.remoteEpoch)) {
            peer.remoteEpoch = epoch;
            peer.knowsEpoch = false;
            List<String> dropped = List.copyOf(peer.users.keySet());
            peer.users.clear();
            peer.sessions.clear();
            changedUsers.addAll(dropped);
            for (SimpUser user : local.getUsers()) {
                user.getSessions().forEach(session -> peer.changed.put(session.getId(), user.getName()));
            }
            peer.changed.remove(END);
            peer.changed.put(END, "");
        }
        while (in.hasRemaining()) {
            apply(peer, Fields.read(in));
        }
        flush(peer);
    }

    private void apply(Peer peer, ByteBuffer in) {
        String user = Fields.readText(in);
        String session = Fields.readText(in);
        boolean open = in.hasRemaining();
        peer.complete |= session.equals(END);
        // SockJS clients choose their ids, so a closed session's may have passed to another user.
        String former = open ? peer.sessions.put(session, user) : peer.sessions.remove(session);
        if (former != null && !(open && former.equals(user))) {
            peer.users.computeIfPresent(former, (key, sessions) -> {
                sessions.remove(session);
                return sessions.isEmpty() ? null : sessions;
            });
            changedUsers.add(former);
        }
        if (open) {
            Map<String, String> destinations = new HashMap<>();
            for (ByteBuffer pairs = Fields.read(in); pairs.hasRemaining(); ) {
                destinations.put(Fields.readText(pairs), Fields.readText(pairs));
            }
            peer.users.computeIfAbsent(user, key -> new ConcurrentHashMap<>(1)).put(session, Map.copyOf(destinations));
            changedUsers.add(user);
        }
    }

    private void flush(Peer peer) {
        if (peer.waiting || (peer.knowsEpoch && peer.changed.isEmpty())) {
            return;
        }
        Fields request = new Fields().add(peer.epoch);
        for (var changes = peer.changed.entrySet().iterator(); changes.hasNext() && request.size() < MAX_BYTES; ) {
            Map.Entry<String, String> change = changes.next();
            request.add(encode(change.getValue(), change.getKey()));
            changes.remove();
        }
        peer.knowsEpoch = true;
        peer.waiting = true;
        peer.transport.request(peer.node, request.toBuffer()).whenComplete((reply, failure) -> onReply(peer, failure));
    }

    private synchronized void onReply(Peer peer, @Nullable Throwable failure) {
        peer.waiting = false;
        if (failure != null) {
            log.debug("The STOMP users of {} are unknown until it responds", peer.node, failure);
            forget(peer);
        } else if (peer.equals(peers.get(peer.node))) {
            flush(peer);
        }
    }

    private Fields encode(String userName, String sessionId) {
        Fields entry = new Fields().add(userName).add(sessionId);
        SimpUser user = local.getUser(userName);
        SimpSession session = user == null ? null : user.getSession(sessionId);
        if (session == null) {
            return entry;
        }
        Fields pairs = new Fields();
        session.getSubscriptions().forEach(each -> pairs.add(each.getId()).add(each.getDestination()));
        if (pairs.size() > MAX_BYTES && !warnedOfSize) {
            warnedOfSize = true;
            log.warn(
                    "Other instances list a STOMP session without its subscriptions, which exceed {} bytes. It still"
                            + " gets all messages. Subscribe to a pattern instead",
                    MAX_BYTES);
        }
        return entry.add(pairs.size() > MAX_BYTES ? new Fields() : pairs);
    }

    /** Calls {@link #onRequest} of another instance, in order. */
    interface Transport {
        CompletionStage<?> request(NodeId to, ByteBuffer payload);
    }

    private static final class Peer {
        final NodeId node;
        final Transport transport;
        final String epoch = UUID.randomUUID().toString();
        final Map<String, Map<String, Map<String, String>>> users = new ConcurrentHashMap<>();

        /** The user names of its sessions, by session id. */
        final Map<String, String> sessions = new ConcurrentHashMap<>();

        /** The user names of the local sessions that are still to be sent, by session id. */
        final Map<String, String> changed = new LinkedHashMap<>();

        String remoteEpoch = "";
        boolean complete;
        boolean knowsEpoch;
        boolean waiting;

        Peer(NodeId node, Transport transport) {
            this.node = node;
            this.transport = transport;
        }
    }
}
