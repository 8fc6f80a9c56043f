package io.barrel.p2p.transport.quic;

import io.barrel.p2p.error.LinkageProblem;
import io.barrel.p2p.transport.DialFailure;
import io.barrel.p2p.transport.DialRequest;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkEnd;
import io.barrel.p2p.transport.TransportListener;
import io.barrel.p2p.wire.Frame;
import io.barrel.p2p.wire.Route;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps exceptions of the node's own code away from the codecs, which would treat them as errors of the peer. They
 * stop the node, unless a peer's input may have caused them: then only that input is dropped.
 */
final class GuardedListener implements TransportListener {

    private static final Logger log = LoggerFactory.getLogger(GuardedListener.class);

    private final TransportListener listener;
    private final Consumer<Throwable> failed;

    /**
     * Guards the calls of a listener.
     *
     * @param failed called when the node must end
     */
    GuardedListener(TransportListener listener, Consumer<Throwable> failed) {
        this.listener = listener;
        this.failed = failed;
    }

    @Override
    public void linkUp(Link link, @Nullable DialRequest dial) {
        guard("linkUp", Input.OF_PEER, () -> listener.linkUp(link, dial));
    }

    @Override
    public void dialFailed(DialRequest dial, DialFailure failure) {
        guard("dialFailed", Input.OF_PEER, () -> listener.dialFailed(dial, failure));
    }

    @Override
    public void frame(Link link, Frame frame) {
        guard("frame", Input.OF_PEER, () -> listener.frame(link, frame));
    }

    @Override
    public void drained(Link link, int lane) {
        guard("drained", Input.OWN, () -> listener.drained(link, lane));
    }

    @Override
    public void relay(Route route, ByteBuffer packet) {
        guard("relay", Input.OF_PEER, () -> listener.relay(route, packet));
    }

    @Override
    public void linkDown(Link link, LinkEnd end) {
        guard("linkDown", Input.OWN, () -> listener.linkDown(link, end));
    }

    private void guard(String call, Input input, Runnable task) {
        try {
            task.run();
        } catch (OutOfMemoryError e) {
            failed.accept(e);
        } catch (RuntimeException | Error e) {
            if (input == Input.OWN || LinkageProblem.in(e).isPresent()) {
                failed.accept(e);
            }
            log.atError().addKeyValue("call", call).setCause(e).log("A listener of the transport failed");
        }
    }

    /** Who chooses the content of a call. */
    private enum Input {
        OF_PEER,
        OWN
    }
}
