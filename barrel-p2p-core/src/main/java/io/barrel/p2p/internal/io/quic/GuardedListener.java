package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.error.LinkageProblem;
import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.TransportListener;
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

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.GuardedListener");

    private final TransportListener listener;
    private final Consumer<Throwable> onFatalError;

    /**
     * Guards the calls of a listener.
     *
     * @param onFatalError called when the node must end
     */
    GuardedListener(TransportListener listener, Consumer<Throwable> onFatalError) {
        this.listener = listener;
        this.onFatalError = onFatalError;
    }

    @Override
    public void linkUp(Link link, @Nullable DialRequest dial) {
        guard("linkUp", Input.REMOTE, () -> listener.linkUp(link, dial));
    }

    @Override
    public void dialFailed(DialRequest dial, DialFailure failure) {
        guard("dialFailed", Input.REMOTE, () -> listener.dialFailed(dial, failure));
    }

    @Override
    public void frame(Link link, Frame frame) {
        guard("frame", Input.REMOTE, () -> listener.frame(link, frame));
    }

    @Override
    public void drained(Link link, int lane) {
        guard("drained", Input.LOCAL, () -> listener.drained(link, lane));
    }

    @Override
    public void relay(Route route, ByteBuffer packet) {
        guard("relay", Input.REMOTE, () -> listener.relay(route, packet));
    }

    @Override
    public void linkDown(Link link, LinkEnd end) {
        guard("linkDown", Input.LOCAL, () -> listener.linkDown(link, end));
    }

    @Override
    public long minIdleMillis() {
        return listener.minIdleMillis();
    }

    private void guard(String call, Input input, Runnable task) {
        try {
            task.run();
        } catch (OutOfMemoryError e) {
            onFatalError.accept(e);
        } catch (RuntimeException | Error e) {
            if (input == Input.LOCAL || LinkageProblem.in(e).isPresent()) {
                onFatalError.accept(e);
            }
            log.atError()
                    .addKeyValue("call", call)
                    .setCause(e)
                    .log("A listener of the transport failed; please report this");
        }
    }

    /** Who chooses the content of a call. */
    private enum Input {
        REMOTE,
        LOCAL
    }
}
