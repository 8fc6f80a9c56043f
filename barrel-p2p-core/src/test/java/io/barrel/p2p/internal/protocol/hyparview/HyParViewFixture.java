package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Neighbor.Priority;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A machine under test: its inputs, and its outputs for the last input. */
final class HyParViewFixture {

    static final Peer SELF = peer("self");

    /** How many members the roster has. */
    int members;

    final List<Object> outputs = new ArrayList<>();
    final Map<NodeId, Long> rtts = new HashMap<>();
    final HyParView view;
    long now = 1_000;
    private long checkAt;

    HyParViewFixture(HyParViewConfig config) {
        this(SELF, config, new SplittableRandom(7));
    }

    HyParViewFixture(Peer self, HyParViewConfig config, SplittableRandom random) {
        view = new HyParView(
                self,
                config,
                random,
                node -> rtts.getOrDefault(node, 0L),
                banned -> false,
                () -> members,
                new RecordingEffects<>(outputs::add));
    }

    static HyParViewFixture started() {
        HyParViewFixture machine = new HyParViewFixture(HyParViewConfig.DEFAULT);
        machine.handle(new MembershipInput.Start());
        return machine;
    }

    static Peer peer(String name) {
        return new Peer(NodeId.of(name + "@h"), new PeerAddress("h", 9100));
    }

    HyParViewFixture handle(MembershipInput input) {
        outputs.clear();
        view.handle(input, now);
        outputs.stream()
                .filter(RecordingEffects.Schedule.class::isInstance)
                .map(RecordingEffects.Schedule.class::cast)
                .filter(schedule -> schedule.timer() instanceof MembershipTimer.Maintain)
                .forEach(schedule -> checkAt = now + schedule.delayMillis());
        return this;
    }

    /** How long it lets the timer for what is due sleep from now on. */
    long maintenance() {
        return checkAt - now;
    }

    HyParViewFixture receive(String from, MembershipMessage message) {
        return handle(new MembershipInput.Received(peer(from), message));
    }

    /** Makes these peers active; each edge is 100 and the peer's place. */
    HyParViewFixture withActive(String... names) {
        for (int i = 0; i < names.length; i++) {
            receive(names[i], new MembershipMessage.Neighbor(100 + i, Priority.HIGH));
        }
        return this;
    }

    <T extends MembershipMessage> List<T> sent(String to, Class<T> type) {
        return outputs.stream()
                .filter(RecordingEffects.Send.class::isInstance)
                .map(RecordingEffects.Send.class::cast)
                .filter(send -> send.to().equals(peer(to).node()) && type.isInstance(send.message()))
                .map(send -> type.cast(send.message()))
                .toList();
    }

    List<P2pEvent> events() {
        return outputs.stream()
                .filter(MembershipOutput.Emit.class::isInstance)
                .map(output -> ((MembershipOutput.Emit) output).event())
                .toList();
    }

    List<String> active() {
        return view.views().active().stream()
                .map(entry -> entry.peer().node().name())
                .toList();
    }

    List<String> passive() {
        return view.views().passive().stream()
                .map(entry -> entry.peer().node().name())
                .toList();
    }

    boolean connects(String to) {
        return outputs.contains(new RecordingEffects.Connect(peer(to)));
    }
}
