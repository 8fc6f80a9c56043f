package io.barrel.p2p.benchmarks.sizes;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.benchmarks.CommandServer;
import io.barrel.p2p.benchmarks.Nodes;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A process with many nodes, which a {@link Cluster} controls. Each node offers a service, runs a job, has a map and is
 * a candidate of an election. The process reports suspicions and deaths unasked.
 */
public final class Host {

    private static final String SERVICE = "service";

    private record Node(BarrelP2p p2p, Candidacy candidacy, ReplicatedMap<String, String> map) {}

    private final Path directory;
    private final Map<String, Node> nodes = new ConcurrentHashMap<>();

    /** How many handshakes each node has accepted. That of a stopped node is from before its stop. */
    private final Map<String, Long> handshakes = new ConcurrentHashMap<>();

    private Host(Path directory) {
        this.directory = directory;
    }

    /** Runs until its input ends. The argument is the directory for the data of the nodes. */
    public static void main(String[] arguments) throws IOException {
        CommandServer.serve(new Host(Path.of(arguments[0]))::answer);
        Runtime.getRuntime().halt(0);
    }

    private Object answer(String command, List<String> arguments) {
        return switch (command) {
            case "start" -> start(arguments.get(0), arguments.subList(1, arguments.size()));
            case "put" -> put(arguments.get(0));
            case "stop" -> stop(arguments.get(0));
            case "agreeing" -> countAgreeing(Integer.parseInt(arguments.get(0)));
            case "leaders" -> countLeaders();
            case "lacking" -> countLacking(arguments);
            case "handshakes" -> countHandshakes();
            default -> throw new IllegalArgumentException(command);
        };
    }

    /** Returns the contact of the new node. */
    private String start(String name, List<String> contacts) {
        BarrelP2p p2p = BarrelP2p.create(Nodes.configuration(NodeId.of(name), directory)
                .membership(
                        HyParViewConfig.builder().activeSize(6).passiveSize(40).build())
                .contactNodes(contacts)
                .build());
        p2p.subscribe(MemberSuspected.class, event -> System.out.println("suspected " + name + " " + event.node()));
        p2p.subscribe(MemberDown.class, event -> System.out.println("down " + name + " " + event.node()));
        p2p.services().register(SERVICE, Map.of(), MessageHandler.replying(message -> ByteBuffer.allocate(0)));
        p2p.schedules().schedule("job", Recurrence.every(Duration.ofSeconds(2)), run -> {});
        Node node = new Node(
                p2p, p2p.leaders().campaign("election"), p2p.maps().map("map", MapFormat.TEXT, MapFormat.TEXT));
        p2p.start();
        nodes.put(name, node);
        return Nodes.contact(p2p);
    }

    /** Writes an entry whose key is the name of its node, and returns that key. */
    private String put(String name) {
        Objects.requireNonNull(nodes.get(name), name)
                .map()
                .put(name, "")
                .toCompletableFuture()
                .join();
        return name;
    }

    /** Shuts down in the order of the starter. */
    private String stop(String name) {
        countHandshakes();
        BarrelP2p p2p = Objects.requireNonNull(nodes.remove(name), name).p2p();
        p2p.retire().toCompletableFuture().join();
        p2p.leave().toCompletableFuture().join();
        p2p.stop();
        return name;
    }

    /** How many nodes are synchronized, and know that many live members and services, and no suspect. */
    private long countAgreeing(int members) {
        return nodes.values().stream()
                .map(Node::p2p)
                .filter(p2p -> p2p.roster().count(MemberStatus.ALIVE) == members
                        && p2p.roster().count(MemberStatus.SUSPECT) == 0
                        && p2p.services().lookup(SERVICE).size() == members
                        && p2p.synchronization().status().isSynchronized())
                .count();
    }

    private long countLeaders() {
        return nodes.values().stream()
                .filter(node -> node.candidacy().leadership().isPresent())
                .count();
    }

    /** How many nodes lack one of these keys. */
    private long countLacking(List<String> keys) {
        return nodes.values().stream()
                .filter(node ->
                        keys.stream().anyMatch(key -> node.map().get(key).isEmpty()))
                .count();
    }

    private long countHandshakes() {
        nodes.forEach((name, node) -> node.p2p()
                .authentication()
                .ifPresent(status -> handshakes.put(
                        name, status.incoming().ok() + status.incoming().fail())));
        return handshakes.values().stream().mapToLong(Long::longValue).sum();
    }
}
