package io.barrel.p2p.internal.protocol.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.rpc.ExchangeNet.Node;
import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;

/**
 * Links come and go at any moment: each message is handled once, in order, and each call ends. Several are sent at the
 * same moment, so that they go together, and one of the nodes may know no runs.
 */
class ExchangePropertyTests {

    @Property(tries = 60)
    @Tag("long")
    void onceAndInOrderOverAnyLinks(Inputs inputs) {
        long seed = inputs.nextLong();
        ExchangeNet net = new ExchangeNet(seed);
        SplittableRandom random = new SplittableRandom(seed);
        List<Node> nodes = List.of(net.add("a"), net.add("b"), net.add("c"));
        nodes.get(2).capable = random.nextBoolean();
        List<String> addresses = List.of("echo", "one", "two", "three");
        nodes.forEach(node -> node.handlers.addAll(addresses));
        Map<OutboundCall, Node> calls = new HashMap<>();
        Map<String, List<String>> said = new HashMap<>();
        int sent = 0;
        for (int step = 0; step < 200; step++) {
            Node from = nodes.get(random.nextInt(3));
            Node to = nodes.get(random.nextInt(3));
            switch (random.nextInt(10)) {
                case 0 -> net.unlink(from, to);
                case 1 -> net.replace(from, to);
                case 2 -> {
                    if (from != to) {
                        net.link(from, to);
                    }
                }
                default -> {
                    String address = addresses.get(random.nextInt(4));
                    int many = from == to ? 0 : 1 + random.nextInt(5);
                    List<String> texts = new ArrayList<>();
                    for (int i = 0; i < many; i++) {
                        texts.add(step + "." + i + "x".repeat(random.nextInt(30) == 0 ? 300_000 : 10));
                    }
                    said.computeIfAbsent(to.id + " " + from.id.name() + " " + address, key -> new ArrayList<>())
                            .addAll(texts);
                    sent += many;
                    if (many > 1 && texts.stream().allMatch(text -> text.length() < 1_000) && random.nextBoolean()) {
                        calls.put(from.send(to, address, texts), from);
                    } else {
                        texts.forEach(
                                text -> calls.put(from.submit(to, address, text, random.nextBoolean(), 60_000), from));
                    }
                }
            }
            net.run(random.nextInt(8));
        }
        net.run(5_000);
        calls.forEach((call, node) -> assertThat(node.outcome(call)).startsWith("ok "));
        for (Node node : nodes) {
            Map<String, List<String>> received = new HashMap<>();
            for (String line : node.handled) {
                String[] words = line.split(" ", 3);
                received.computeIfAbsent(node.id + " " + words[0] + " " + words[1], key -> new ArrayList<>())
                        .add(words[2]);
            }
            received.forEach((conversation, texts) -> assertThat(texts).isEqualTo(said.get(conversation)));
        }
        assertThat(nodes.stream().mapToInt(node -> node.handled.size()).sum()).isEqualTo(sent);
    }

    /** The same with nodes that cannot be reached for a while, and short deadlines: no call hangs, none ends twice. */
    @Property(tries = 200, regressions = 6384046400967900805L)
    @Tag("long")
    void everyCallEndsOnce(Inputs inputs) {
        long seed = inputs.nextLong();
        ExchangeNet net = new ExchangeNet(seed);
        SplittableRandom random = new SplittableRandom(seed);
        List<Node> nodes = List.of(net.add("a"), net.add("b"));
        Map<OutboundCall, Node> calls = new HashMap<>();
        for (int step = 0; step < 200; step++) {
            Node from = nodes.get(random.nextInt(2));
            Node to = from == nodes.get(0) ? nodes.get(1) : nodes.get(0);
            switch (random.nextInt(12)) {
                case 0 -> net.unlink(from, to);
                case 1 -> net.replace(from, to);
                case 2 -> from.reachable = random.nextBoolean();
                case 3 -> {
                    net.unlink(from, to);
                    from.incarnation++;
                }
                case 4 -> from.handlers.remove("echo");
                case 5 -> from.handlers.add("echo");
                default -> {
                    for (int i = random.nextInt(5); i >= 0; i--) {
                        OutboundCall call =
                                from.submit(to, "echo", "" + step, random.nextBoolean(), 1 + random.nextInt(200));
                        calls.put(call, from);
                    }
                    calls.put(from.send(to, "echo", List.of("x", "y", "z")), from);
                }
            }
            net.run(random.nextInt(8));
        }
        net.run(5_000);
        calls.forEach((call, node) -> assertThat(node.outcome(call)).isNotEqualTo("under way"));
        nodes.forEach(node -> assertThat(node.exchange.pending()).isZero());
        assertThat(nodes)
                .allSatisfy(node ->
                        assertThat(node.outputs(ExchangeOutput.Violated.class)).isEmpty());
    }
}
