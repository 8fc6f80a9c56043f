package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Announcement;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.IHave;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A Plumtree machine under test: its inputs, its outputs for the last input, and which timers it has set. */
public final class PlumtreeFixture {

    public static final NodeId SELF = node("self");

    final List<Object> outputs = new ArrayList<>();
    final Map<GossipTimer, Long> timers = new LinkedHashMap<>();
    final Set<NodeId> congested = new HashSet<>();
    final Plumtree plumtree;
    long now = 1_000;

    PlumtreeFixture(GossipConfig config) {
        plumtree = new Plumtree(
                SELF,
                config,
                new SplittableRandom(7),
                new NeighbourLinks(congested::contains),
                "direct"::equals,
                push -> false,
                new RecordingEffects<>(this::on));
    }

    /** A machine with these neighbours; the outputs of getting them are forgotten. */
    static PlumtreeFixture with(String... neighbours) {
        return with(GossipConfig.DEFAULT, neighbours);
    }

    static PlumtreeFixture with(GossipConfig config, String... neighbours) {
        PlumtreeFixture machine = new PlumtreeFixture(config);
        for (String neighbour : neighbours) {
            machine.up(neighbour);
        }
        return machine;
    }

    static NodeId node(String name) {
        return NodeId.of(name + "@h");
    }

    public static MessageId id(long number) {
        return new MessageId(42, number);
    }

    public static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    static Push push(long number, int round) {
        return new Push(id(number), "topic", node("origin"), round, bytes("payload " + number), Map.of(), 0);
    }

    static IHave ihave(Announcement... announcements) {
        return new IHave(Arrays.asList(announcements));
    }

    static Announcement announcement(long number, int round) {
        return new Announcement(id(number), round);
    }

    private void on(Object output) {
        outputs.add(output);
        if (output instanceof RecordingEffects.Schedule schedule) {
            timers.put(schedule.timer(GossipTimer.class), now + schedule.delayMillis());
        } else if (output instanceof RecordingEffects.Cancel cancel) {
            timers.remove(cancel.timer());
        }
    }

    PlumtreeFixture handle(Consumer<Plumtree> input) {
        outputs.clear();
        input.accept(plumtree);
        return this;
    }

    PlumtreeFixture up(String peer) {
        return handle(tree -> tree.onNeighbourUp(node(peer), now));
    }

    PlumtreeFixture down(String peer) {
        return handle(tree -> tree.onNeighbourDown(node(peer), now));
    }

    PlumtreeFixture receive(String from, GossipMessage message) {
        return handle(tree -> tree.onReceived(node(from), message, now));
    }

    PlumtreeFixture publish(String text) {
        return handle(tree -> tree.publish("topic", bytes(text), Map.of(), now));
    }

    /** Fires what is due within that time, in its order; outputs are those of all of it. */
    PlumtreeFixture advance(long millis) {
        long until = now + millis;
        List<Object> all = new ArrayList<>();
        for (Optional<GossipTimer> next = due(until); next.isPresent(); next = due(until)) {
            GossipTimer timer = next.get();
            now = timers.getOrDefault(timer, now);
            timers.remove(timer);
            handle(tree -> tree.onTimer(timer, now));
            all.addAll(outputs);
        }
        now = until;
        outputs.clear();
        outputs.addAll(all);
        return this;
    }

    private Optional<GossipTimer> due(long until) {
        return timers.entrySet().stream()
                .filter(timer -> timer.getValue() <= until)
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private Stream<RecordingEffects.Send> sends() {
        return outputs.stream().filter(RecordingEffects.Send.class::isInstance).map(RecordingEffects.Send.class::cast);
    }

    /** To whom what was sent, in order. */
    List<RecordingEffects.Send> sent() {
        return sends().toList();
    }

    <T extends GossipMessage> List<T> sent(String to, Class<T> type) {
        return sends().filter(send -> send.to().equals(node(to)) && type.isInstance(send.message()))
                .map(send -> type.cast(send.message()))
                .toList();
    }

    /** To whom a message of that kind was sent, in order. */
    List<String> receivers(Class<? extends GossipMessage> type) {
        return sends().filter(send -> type.isInstance(send.message()))
                .map(send -> send.to().name())
                .toList();
    }

    List<Announcement> announced(String to) {
        return sent(to, IHave.class).stream()
                .flatMap(have -> have.announcements().stream())
                .toList();
    }

    List<String> delivered() {
        return outputs.stream()
                .filter(GossipOutput.Deliver.class::isInstance)
                .map(output -> text(((GossipOutput.Deliver) output).broadcast().payload()))
                .toList();
    }

    public static String text(ByteBuffer payload) {
        return StandardCharsets.UTF_8.decode(payload).toString();
    }

    List<String> eager() {
        return plumtree.status().eager().stream().map(NodeId::name).toList();
    }

    List<String> lazy() {
        return plumtree.status().lazy().stream().map(NodeId::name).toList();
    }
}
