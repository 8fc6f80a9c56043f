package io.barrel.p2p;

import static io.barrel.testsupport.Utf8.bytes;
import static io.barrel.testsupport.Utf8.text;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.node.PatientNodes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The program of a {@link ReleasedNode}: one line in, one line out. It runs with the core of a release, so it uses only
 * what that has. It leaves the cluster when its input ends.
 */
final class ReleasedNodeMain {

    static final String COOKIE = "the cookie of old and new";

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private ReleasedNodeMain() {}

    /** Arguments: name, data directory, contact, cookie. */
    public static void main(String[] arguments) throws IOException {
        PrintStream responses = System.out;
        System.setOut(System.err); // where the log goes
        Set<String> received = ConcurrentHashMap.newKeySet();
        List<String> logged = new CopyOnWriteArrayList<>();
        try (BarrelP2p node = BarrelP2p.create(PatientNodes.builder()
                .nodeName(NodeId.of(arguments[0]))
                .dataDir(Path.of(arguments[1]))
                .contactNodes(List.of(arguments[2]))
                .auth(PatientNodes.auth().cookie(Cookie.of(arguments[3])).build())
                .build())) {
            MessageHandler echo = MessageHandler.replying(message -> message.payload());
            node.gossip().subscribe("news", broadcast -> received.add(text(broadcast.payload())));
            node.messaging().handle("echo", echo);
            node.messaging().handle("log", MessageHandler.consuming(message -> logged.add(text(message.payload()))));
            node.services().register("service of " + arguments[0], Map.of("release", "old"), echo);
            node.start();
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                responses.println(
                        line.equals("logged") ? String.join(",", logged) : answer(node, received, line.split(":", 3)));
            }
        }
    }

    private static String answer(BarrelP2p node, Set<String> received, String[] command) {
        return switch (command[0]) {
            case "contact" -> node.node().orElseThrow().self().address().toString();
            case "peers" -> Integer.toString(node.membership().views().active().size());
            case "members" ->
                node.roster().members().stream()
                        .map(member -> member.node() + "=" + member.status().word())
                        .sorted()
                        .collect(Collectors.joining(","));
            case "key" -> node.node().orElseThrow().fingerprint();
            case "pins" -> pins(node);
            case "revoked" -> Boolean.toString(node.revocations().isRevoked(NodeId.of(command[1])));
            case "services" -> String.join(",", node.services().services());
            case "received" -> Boolean.toString(received.contains(command[1]));
            case "synchronized" ->
                Boolean.toString(node.synchronization().status().isSynchronized());
            case "price" -> prices(node).get(command[1]).orElse("none");
            case "publish" -> {
                result(node.gossip().publish("news", bytes(command[1])));
                yield "published";
            }
            case "request" ->
                text(result(node.messaging().request(NodeId.of(command[1]), "echo", bytes(command[2]), TIMEOUT)));
            case "failure" ->
                node.messaging()
                        .request(NodeId.of(command[1]), command[2], bytes("x"), TIMEOUT)
                        .handle((reply, failure) -> String.valueOf(failure))
                        .toCompletableFuture()
                        .join();
            case "call" -> text(result(node.services().call(command[1], bytes(command[2]), TIMEOUT)));
            default -> throw new IllegalArgumentException(command[0]);
        };
    }

    static ReplicatedMap<String, String> prices(BarrelP2p node) {
        return node.maps().map("prices", MapFormat.TEXT, MapFormat.TEXT);
    }

    /** All, with their keys and where these come from. */
    static String pins(BarrelP2p node) {
        return node.trustStore().pins().stream()
                .map(pin -> pin.node() + "=" + pin.publicKey().fingerprint() + " " + pin.source())
                .sorted()
                .collect(Collectors.joining(","));
    }

    private static <T> T result(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
