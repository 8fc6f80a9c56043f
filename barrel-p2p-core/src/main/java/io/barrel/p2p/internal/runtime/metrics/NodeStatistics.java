package io.barrel.p2p.internal.runtime.metrics;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.NodeJoined;
import io.barrel.p2p.event.NodeLeft;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage;
import io.barrel.p2p.internal.protocol.hyparview.MembershipTimer;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.relay.RelayEffects;
import io.barrel.p2p.internal.protocol.relay.RelayMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.path.MigrationException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The counters of a node; kept over its restarts. Any thread may count and read; the counters are adders, in maps that
 * never change.
 */
public final class NodeStatistics {

    final LongAdder peersUp = new LongAdder();
    final LongAdder joined = new LongAdder();
    final LongAdder left = new LongAdder();
    final LongAdder shuffles = new LongAdder();
    final LongAdder pendingTimeouts = new LongAdder();
    final LongAdder eventsDropped = new LongAdder();
    final LongAdder gossipSent = new LongAdder();
    final LongAdder gossipReceived = new LongAdder();
    final LongAdder gossipDropped = new LongAdder();
    final LongAdder ihaveSent = new LongAdder();
    final LongAdder graftSent = new LongAdder();
    final LongAdder pruneSent = new LongAdder();
    final LongAdder channelsReaped = new LongAdder();
    final LongAdder linksMoved = new LongAdder();
    final LongAdder routeRequestsDropped = new LongAdder();
    final LongAdder castsDropped = new LongAdder();
    final LongAdder packetsRelayed = new LongAdder();
    final LongAdder packetsDropped = new LongAdder();
    final RequestStatistics requests = new RequestStatistics();
    final StreamStatistics streams = new StreamStatistics();
    final List<LongConsumer> pauseTimers = new CopyOnWriteArrayList<>();
    final Map<DownReason, LongAdder> peersDown;
    final Map<SuspicionReason, LongAdder> suspicions;
    final Map<ReplicaPolicy.Refusal, LongAdder> refused;
    final Map<MigrationException.Reason, LongAdder> linksNotMoved;
    final Map<MessageType, Outcomes> outcomes;

    /** The kinds of frames. */
    enum MessageType {
        MEMBERSHIP,
        GOSSIP,
        REPLICA,
        MESSAGE,
        RELAY,
        STREAM,
        UNKNOWN;

        static MessageType of(int protocol) {
            return switch (protocol) {
                case Protocols.MEMBERSHIP -> MEMBERSHIP;
                case Protocols.GOSSIP -> GOSSIP;
                case Protocols.REPLICA -> REPLICA;
                case Protocols.MESSAGE -> MESSAGE;
                case Protocols.RELAY -> RELAY;
                case Protocols.STREAM -> STREAM;
                default -> UNKNOWN;
            };
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** How many frames were handled, refused together with their link, and ignored. */
    public record Outcomes(LongAdder ok, LongAdder malformed, LongAdder ignored) {}

    /** All counts are 0. */
    public NodeStatistics() {
        peersDown = each(DownReason.class, LongAdder::new);
        suspicions = each(SuspicionReason.class, LongAdder::new);
        refused = each(ReplicaPolicy.Refusal.class, LongAdder::new);
        linksNotMoved = each(MigrationException.Reason.class, LongAdder::new);
        outcomes = each(MessageType.class, () -> new Outcomes(new LongAdder(), new LongAdder(), new LongAdder()));
    }

    /** A counter for each constant. */
    static <K extends Enum<K>, V> Map<K, V> each(Class<K> type, Supplier<V> counter) {
        Map<K, V> counters = new EnumMap<>(type);
        for (K constant : type.getEnumConstants()) {
            counters.put(constant, counter.get());
        }
        return Collections.unmodifiableMap(counters);
    }

    /** Broadcasts that were lost because a subscriber was too slow. */
    public LongAdder gossipDropped() {
        return gossipDropped;
    }

    /** Links that were closed because they were not needed. */
    public LongAdder channelsReaped() {
        return channelsReaped;
    }

    /** Links that were moved to another port. */
    public LongAdder linksMoved() {
        return linksMoved;
    }

    /** Attempts to move a link that failed for that reason. */
    public LongAdder linksNotMoved(MigrationException.Reason reason) {
        return of(linksNotMoved, reason);
    }

    /** The results of messages and requests. */
    public RequestStatistics requests() {
        return requests;
    }

    /** The counts of streams. */
    public StreamStatistics streams() {
        return streams;
    }

    /** Events that listeners did not get because too many others waited. */
    public LongAdder eventsDropped() {
        return eventsDropped;
    }

    /** Records a pause of that many milliseconds. */
    public void recordPause(long millis) {
        pauseTimers.forEach(timer -> timer.accept(millis));
    }

    /** Counts an event, if there is a meter for it. */
    public void count(NodeEvent event) {
        if (event instanceof PeerUp) {
            peersUp.increment();
        } else if (event instanceof PeerDown down) {
            of(peersDown, down.reason()).increment();
        } else if (event instanceof NodeJoined) {
            joined.increment();
        } else if (event instanceof NodeLeft) {
            left.increment();
        } else if (event instanceof MemberSuspected suspected) {
            of(suspicions, suspected.reason()).increment();
        }
    }

    /** Counts a timer that has fired, if there is a meter for it. */
    public void count(ProtocolTimer fired) {
        if (fired instanceof MembershipTimer membershipTimer) {
            count(membershipTimer);
        }
    }

    private void count(MembershipTimer fired) {
        if (fired instanceof MembershipTimer.Shuffle) {
            shuffles.increment();
        } else if (fired instanceof MembershipTimer.Pending) {
            pendingTimeouts.increment();
        } else if (fired instanceof MembershipTimer.Maintain
                || fired instanceof MembershipTimer.Rotate
                || fired instanceof MembershipTimer.Heal
                || fired instanceof MembershipTimer.Optimize) {
            // These are not counted.
        } else {
            throw new UnhandledCaseException(fired);
        }
    }

    /** The counts of frames of a protocol. Protocols that this version does not know are counted together. */
    public Outcomes outcomes(int protocol) {
        return of(outcomes, MessageType.of(protocol));
    }

    /** Counts a message that a peer sent. */
    public void countReceived(ProtocolMessage message) {
        if (message instanceof GossipFrame gossip && gossip.message() instanceof GossipMessage.Push) {
            gossipReceived.increment();
        }
    }

    /** Counts a message that is sent to a peer. */
    public void countSent(ProtocolMessage message) {
        if (message instanceof GossipFrame gossip) {
            countSent(gossip.message());
        } else if (message instanceof RelayMessage.Packet) {
            packetsRelayed.increment();
        } else if (message instanceof RelayMessage
                || message instanceof MembershipMessage
                || message instanceof ReplicaFrame
                || message instanceof MessageFrame) {
            // These messages have no meters of their own.
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    /** Counts something that was dropped because too much of it was in flight. */
    public void count(RelayEffects.Dropped dropped) {
        (switch (dropped) {
                    case ROUTE_REQUEST -> routeRequestsDropped;
                    case PACKET -> packetsDropped;
                    case CAST -> castsDropped;
                })
                .increment();
    }

    private void countSent(GossipMessage message) {
        if (message instanceof GossipMessage.Push) {
            gossipSent.increment();
        } else if (message instanceof GossipMessage.IHave) {
            ihaveSent.increment();
        } else if (message instanceof GossipMessage.Graft) {
            graftSent.increment();
        } else if (message instanceof GossipMessage.Prune) {
            pruneSent.increment();
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    /** Gossip of other members that was refused for that reason. */
    public LongAdder refused(ReplicaPolicy.Refusal refusal) {
        return of(refused, refusal);
    }

    static <K, V> V of(Map<K, V> counters, K key) {
        return Objects.requireNonNull(counters.get(key));
    }
}
