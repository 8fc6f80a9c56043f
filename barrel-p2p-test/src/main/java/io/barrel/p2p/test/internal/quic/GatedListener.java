package io.barrel.p2p.test.internal.quic;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.TransportListener;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A transport listener that drops all callbacks once its node is dead. */
final class GatedListener implements TransportListener {

    private final TransportListener node;
    private final PauseGate gate;

    GatedListener(TransportListener node, PauseGate gate) {
        this.node = node;
        this.gate = gate;
    }

    @Override
    public void linkUp(Link link, @Nullable DialRequest dial) {
        if (!gate.isDead()) {
            node.linkUp(link, dial);
        }
    }

    @Override
    public void dialFailed(DialRequest dial, DialFailure failure) {
        if (!gate.isDead()) {
            node.dialFailed(dial, failure);
        }
    }

    @Override
    public void frame(Link link, Frame frame) {
        if (!gate.isDead()) {
            node.frame(link, frame);
        }
    }

    @Override
    public void drained(Link link, int lane) {
        if (!gate.isDead()) {
            node.drained(link, lane);
        }
    }

    @Override
    public void relay(Route route, ByteBuffer packet) {
        if (!gate.isDead()) {
            node.relay(route, packet);
        }
    }

    @Override
    public long minIdleMillis() {
        return node.minIdleMillis();
    }

    @Override
    public void linkDown(Link link, LinkEnd end) {
        if (!gate.isDead()) {
            node.linkDown(link, end);
        }
    }
}
