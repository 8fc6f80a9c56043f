package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Replicas, and what travels between them under virtual time. Every message goes through the codec. */
final class ReplicaNet {

    static final long EPOCH = 1_700_000_000_000L;

    /** Takes everything, keeps it for ever. */
    static final ReplicaPolicy OPEN = new ReplicaPolicy() {
        @Override
        public Optional<Refusal> refusal(ReplicaEntry entry) {
            return Optional.empty();
        }

        @Override
        public boolean isExpired(ReplicaEntry entry) {
            return false;
        }
    };

    final Map<NodeId, Node> nodes = new LinkedHashMap<>();
    final List<ReplicaMessage> messages = new ArrayList<>();
    final SplittableRandom random;
    ReplicaConfig config = ReplicaConfig.DEFAULT;
    long dataBytes = Long.MAX_VALUE / 4;
    int maxTombstones = SyncPorts.MAX_TOMBSTONES;
    LwwRules rules = LwwRules.NONE;
    double loss;

    /** How long a message of anti-entropy travels, in milliseconds. */
    long latency = 1;

    /** Whether such messages are lost, as on a link that is about to be replaced. */
    boolean linksDead;

    /** How much later than it is due a timer fires, in milliseconds. */
    long timerLag;

    long bytes;
    long now;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
    private long number;

    ReplicaNet(long seed) {
        random = new SplittableRandom(seed);
    }

    private record Event(long at, long number, Runnable action) {}

    final class Node {
        final NodeId id;
        final HybridClock clock;
        final LwwMap map;
        final Replica replica;
        final List<Object> outputs = new ArrayList<>();
        final Map<ReplicaTimer, Long> timers = new HashMap<>();
        final Map<ByteString, ReplicaEntry> disk = new LinkedHashMap<>();
        final List<ReplicaEntry> setAside = new ArrayList<>();
        final Set<NodeId> neighbours = new HashSet<>();
        final AbsentMembers absent = new AbsentMembers();
        final PauseDetector pauses = new PauseDetector();
        long skew;
        long entriesSent;
        long entriesReceived;

        /** Whether its roster shows other members, though it may have no neighbour. */
        boolean hasPeers;

        private long heartbeatAt = now;
        private boolean off;

        private Node(String name, boolean lww, ReplicaPolicy policy, int maxEntries) {
            this(name, lww, policy, maxEntries, false);
        }

        private Node(String name, boolean lww, ReplicaPolicy policy, int maxEntries, boolean durable) {
            id = node(name);
            clock = new HybridClock(() -> EPOCH + now + skew, Duration.ofMinutes(1));
            map = durable
                    ? durableMap()
                    : new LwwMap(config, id, clock, random.split(), new RecordingEffects<>(this::act));
            replica = lww
                    ? map.replica()
                    : new Replica(config, policy, random.split(), new RecordingEffects<>(this::act), maxEntries);
        }

        private LwwMap durableMap() {
            LongSupplier wall = () -> EPOCH + now + skew;
            StatePorts ports = new StatePorts(
                    id,
                    1,
                    clock,
                    wall,
                    () -> false,
                    node -> null,
                    random.split(),
                    () -> 2,
                    () -> false,
                    false,
                    () -> false,
                    () -> false,
                    () -> false,
                    () -> false,
                    pauses,
                    () -> 0);
            SyncPorts sync = new SyncPorts(
                    id,
                    wall,
                    new MemoryBudget(dataBytes, "it is full"),
                    maxTombstones,
                    20_000,
                    () -> !neighbours.isEmpty(),
                    () -> hasPeers || !neighbours.isEmpty(),
                    () -> false,
                    InService.INSTANCE,
                    nodes::containsKey,
                    absent,
                    0,
                    pauses);
            return new LwwMap(config, ports, sync, rules, new RecordingEffects<>(this::act));
        }

        boolean isSynchronized() {
            return replica.sync().phase() == SyncView.Phase.SYNCHRONIZED;
        }

        void handle(ReplicaInput input) {
            if (input instanceof ReplicaInput.NeighbourUp up) {
                neighbours.add(up.peer());
            } else if (input instanceof ReplicaInput.NeighbourDown down) {
                neighbours.remove(down.peer());
            } else if (input instanceof ReplicaInput.Received received) {
                entriesReceived += SyncMessages.entryCount(received.message());
            }
            if (!off) {
                heartbeat();
                replica.handle(input, now);
            }
        }

        /** Shows the detector a loop that has run all the time, so that only a change of the skew is a pause. */
        void heartbeat() {
            for (; heartbeatAt < now; heartbeatAt += PauseDetector.HEARTBEAT_MILLIS) {
                pauses.heartbeat(heartbeatAt, EPOCH + heartbeatAt + skew);
            }
            pauses.heartbeat(now, EPOCH + now + skew);
        }

        void put(String key, String value) {
            map.put(bytes(key), bytes(value), now);
        }

        String get(String key) {
            ByteString value = map.get(bytes(key));
            return value == null ? "nothing" : value.toStringUtf8();
        }

        Map<String, ReplicaEntry> content() {
            Map<String, ReplicaEntry> content = new TreeMap<>();
            replica.forEach(entry -> content.put(entry.key().toStringUtf8(), entry));
            return content;
        }

        <T> List<T> outputs(Class<T> type) {
            return outputs.stream().filter(type::isInstance).map(type::cast).toList();
        }

        private void act(Object output) {
            outputs.add(output);
            if (output instanceof RecordingEffects.Send send) {
                entriesSent += SyncMessages.entryCount(
                        send.message(ReplicaEnvelope.class).message());
                send(send);
            } else if (output instanceof ReplicaOutput.Broadcast broadcast) {
                broadcast(broadcast);
            } else if (output instanceof RecordingEffects.Schedule schedule) {
                long at = now + schedule.delayMillis() + timerLag;
                long timer = number;
                timers.put(schedule.timer(ReplicaTimer.class), timer);
                later(at, () -> {
                    if (timers.remove(schedule.timer(ReplicaTimer.class), timer)) {
                        handle(new ReplicaInput.TimerFired(schedule.timer(ReplicaTimer.class)));
                    }
                });
            } else if (output instanceof RecordingEffects.Cancel cancel) {
                timers.remove(cancel.timer());
            } else if (output instanceof SyncOutput.DialUnknownSeeds) {
                later(now + 1, () -> handle(new SyncInput.ContactsTried(ContactSearchResult.UNANSWERED)));
            } else if (output instanceof SyncOutput.AwaitDisk request) {
                later(now + 1, () -> handle(new SyncInput.DiskFlushed(request, true)));
            } else if (output instanceof SyncOutput.SetAside aside) {
                setAside.addAll(aside.entries());
            } else if (output instanceof ReplicaOutput.Keep keep) {
                if (keep.entry() == null) {
                    disk.remove(keep.key());
                } else {
                    disk.put(keep.key(), keep.entry());
                }
            }
        }

        private void send(RecordingEffects.Send send) {
            ByteBuffer encoded = ReplicaCodec.encode(new ReplicaFrame(
                    "services",
                    send.message(ReplicaEnvelope.class).message(),
                    0,
                    send.message(ReplicaEnvelope.class).state(),
                    false));
            bytes += encoded.remaining();
            messages.add(send.message(ReplicaEnvelope.class).message());
            Node to = nodes.get(send.to());
            if (to != null && !linksDead) {
                later(now + latency, () -> {
                    ReplicaFrame frame = ReplicaCodec.decode(encoded).orElseThrow();
                    to.handle(new ReplicaInput.Received(id, frame.message(), frame.state()));
                });
            }
        }

        private void broadcast(ReplicaOutput.Broadcast broadcast) {
            ByteBuffer encoded = ReplicaCodec.encodeEntries(broadcast.entries());
            for (Node to : nodes.values()) {
                if (to != this && random.nextDouble() >= loss) {
                    later(
                            now + 1 + random.nextInt(200),
                            () -> to.handle(new ReplicaInput.Delta(id, ReplicaCodec.decodeEntries(encoded))));
                }
            }
        }
    }

    private void later(long at, Runnable action) {
        events.add(new Event(at, number++, action));
    }

    /** A node with a last-writer-wins map. */
    Node map(String name) {
        return add(new Node(name, true, OPEN, Replica.MAX_ENTRIES));
    }

    /** Starts a node with a map that is on disk, and links it with all others. */
    Node start(String name, Map<ByteString, ReplicaEntry> disk) {
        return start(name, disk, 0);
    }

    /** The same with a clock that is ahead by that many milliseconds. */
    Node start(String name, Map<ByteString, ReplicaEntry> disk, long skew) {
        List<Node> others = List.copyOf(nodes.values());
        Node started = startApart(name, disk, skew);
        others.forEach(other -> link(started, other));
        return started;
    }

    /** Starts a node with a map that is on disk, and without neighbours. */
    Node startApart(String name, Map<ByteString, ReplicaEntry> disk, long skew) {
        Node started = restored(name, disk, skew);
        started.handle(new SyncInput.Started());
        return started;
    }

    /** The same with a disk that was found to be damaged. */
    Node startDamaged(String name, Map<ByteString, ReplicaEntry> disk) {
        Node started = restored(name, disk, 0);
        started.handle(new ReplicaInput.RewriteAll());
        started.handle(new SyncInput.Started());
        return started;
    }

    private Node restored(String name, Map<ByteString, ReplicaEntry> disk, long skew) {
        Node started = new Node(name, true, OPEN, Replica.MAX_ENTRIES, true);
        started.skew = skew;
        started.disk.putAll(disk);
        started.handle(new ReplicaInput.Restored(started.id, List.copyOf(disk.values())));
        return add(started);
    }

    /** Kills a node; its disk remains. */
    void stop(Node node) {
        node.off = true;
        nodes.remove(node.id);
        nodes.values().forEach(other -> other.handle(new ReplicaInput.NeighbourDown(node.id)));
    }

    /** A node with a bare replica. */
    Node bare(String name) {
        return bare(name, OPEN, Replica.MAX_ENTRIES);
    }

    Node bare(String name, ReplicaPolicy policy, int maxEntries) {
        return add(new Node(name, false, policy, maxEntries));
    }

    private Node add(Node node) {
        nodes.put(node.id, node);
        return node;
    }

    void link(Node a, Node b) {
        a.handle(new ReplicaInput.NeighbourUp(b.id));
        b.handle(new ReplicaInput.NeighbourUp(a.id));
    }

    void unlink(Node a, Node b) {
        a.handle(new ReplicaInput.NeighbourDown(b.id));
        b.handle(new ReplicaInput.NeighbourDown(a.id));
    }

    void run(Duration time) {
        long until = now + time.toMillis();
        while (!events.isEmpty() && events.peek().at() <= until) {
            Event event = events.remove();
            now = event.at();
            event.action().run();
        }
        now = until;
    }

    static NodeId node(String name) {
        return NodeId.of(name + "@h");
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** An entry of a version that is one number. */
    static ReplicaEntry entry(String key, int version, String value) {
        return new ReplicaEntry(bytes(key), ByteString.copyFrom(new byte[] {(byte) version}), bytes(value));
    }

    static ReplicaEntry tombstone(String key, int version) {
        return new ReplicaEntry(bytes(key), ByteString.copyFrom(new byte[] {(byte) version}), null);
    }

    static <T> Consumer<T> ignore() {
        return anything -> {};
    }
}
