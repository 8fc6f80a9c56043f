package io.barrel.p2p.internal.protocol.relay;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Peers request routes and reply to requests that nobody made, while links come and go. */
class RouterFuzzTests implements RouterPorts {

    private static final NodeId SELF = RouterNet.node("self");
    private static final List<NodeId> PEERS =
            IntStream.range(0, 9).mapToObj(i -> RouterNet.node("p" + i)).toList();
    private static final RelayConfig CONFIG = new RelayConfig(8, Duration.ofSeconds(60), 4);

    private final Set<NodeId> linked = new LinkedHashSet<>();
    private final Set<NodeId> targets = new HashSet<>();
    private final Map<NodeId, Long> ids = new HashMap<>();
    private final List<Object> outputs = new ArrayList<>();
    private long now;

    @Override
    public boolean isLinked(NodeId node) {
        return linked.contains(node);
    }

    @Override
    public Collection<NodeId> neighbours() {
        return linked;
    }

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void searchesEndAndAreBoundedAndWhatIsSentIsFitForItsReceiver(FuzzedDataProvider data) {
        new RouterFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        Router router = new Router(SELF, CONFIG, this, random, new RecordingEffects<>(outputs::add));
        while (random.hasMore()) {
            now += random.nextInt(4) == 0 ? random.nextInt(20_000) : 0;
            NodeId peer = random.any(PEERS);
            switch (random.nextInt(8)) {
                case 0 -> {
                    linked.add(peer);
                    router.onConnected(peer, random.nextBoolean());
                }
                case 1 -> {
                    linked.remove(peer);
                    router.onConnected(peer, false);
                }
                case 2 -> {
                    targets.add(peer);
                    router.find(peer, now);
                }
                case 3 -> router.onTimer(random.any(List.of(RouterTimer.values())), now);
                case 4, 5 -> receive(() -> router.onRequest(peer, decodable(request(random, peer))));
                default -> receive(() -> router.onReply(peer, reply(random, peer), now));
            }
            checkOutputs();
            assertThat(router.inFlight()).isLessThanOrEqualTo(2 * CONFIG.maxInFlight());
        }
        linked.clear();
        PEERS.forEach(peer -> router.onConnected(peer, false));
        router.onConnected(SELF, false);
        router.onTimer(RouterTimer.EXPIRE, Long.MAX_VALUE / 2);
        checkOutputs();
        assertThat(router.inFlight()).isZero();
        assertThat(targets).as("searches without an end").isEmpty();
    }

    private static void receive(Runnable message) {
        try {
            message.run();
        } catch (MalformedInputException e) {
            // The router may refuse what a peer sends.
        }
    }

    private void checkOutputs() {
        List<Object> done = List.copyOf(outputs);
        outputs.clear();
        for (Object output : done) {
            if (output instanceof RecordingEffects.Send send) {
                assertThat(RelayCodec.decode(RelayCodec.encode(send.message(RelayMessage.class))))
                        .contains(send.message(RelayMessage.class));
                if (send.message() instanceof RelayMessage.Request request
                        && request.visited().equals(List.of(SELF))) {
                    ids.put(request.target(), request.id());
                }
            } else if (output instanceof RouterOutput.Found found) {
                assertThat(found.route().origin()).isEqualTo(SELF);
                assertThat(targets.remove(found.route().target())).isTrue();
            } else if (output instanceof RouterOutput.NotFound notFound) {
                assertThat(targets.remove(notFound.target())).isTrue();
            } else if (output instanceof RouterOutput.LinkNeeded connect) {
                assertThat(connect.node()).isNotEqualTo(SELF);
            }
        }
    }

    private static NodeId anyNode(FuzzedRandom random) {
        return random.nextInt(4) == 0 ? SELF : random.any(PEERS);
    }

    private static List<NodeId> path(FuzzedRandom random, int max) {
        List<NodeId> path = new ArrayList<>();
        for (int i = random.nextInt(max + 1); i > 0; i--) {
            path.add(anyNode(random));
        }
        return path;
    }

    /** As it comes from the codec, which refuses those that would grow too long. */
    private static RelayMessage.Request decodable(RelayMessage.Request request) {
        return DecoderContract.decoded(() -> RelayCodec.decode(RelayCodec.encode(request)))
                .flatMap(message -> message)
                .map(RelayMessage.Request.class::cast)
                .orElseGet(() -> new RelayMessage.Request(
                        request.id(), request.target(), 0, request.visited().subList(0, 1)));
    }

    private static RelayMessage.Request request(FuzzedRandom random, NodeId from) {
        List<NodeId> visited = path(random, Route.MAX_NODES - 1);
        visited.add(random.nextInt(8) == 0 ? anyNode(random) : from);
        return new RelayMessage.Request(random.small(), anyNode(random), random.nextInt(Router.TTL + 1), visited);
    }

    private RelayMessage.Reply reply(FuzzedRandom random, NodeId from) {
        List<NodeId> path = new ArrayList<>(random.nextBoolean() ? List.of(SELF, from) : path(random, 2));
        path.addAll(path(random, Route.MAX_NODES - 2));
        NodeId target = random.any(PEERS);
        if (path.size() < Route.MAX_NODES) {
            path.add(target);
        }
        while (path.size() < 2) {
            path.add(anyNode(random));
        }
        long id = random.nextInt(4) == 0 ? random.small() : ids.getOrDefault(target, 0L);
        return new RelayMessage.Reply(id, random.nextBoolean(), path);
    }
}
