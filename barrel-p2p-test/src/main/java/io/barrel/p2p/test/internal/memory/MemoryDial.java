package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.HandshakeDriver;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.security.Cookie;
import java.util.ArrayList;
import java.util.List;

/** One dial: retransmits its initial packet until it gets a response or times out. Ends exactly once. */
final class MemoryDial implements HandshakeDriver.DialHandle {

    /** A lost first packet is sent again after a second, then after two: RFC 9002, section 6.2.2. */
    private static final long[] INITIAL_PACKET_DELAYS = {0, 1_000, 3_000};

    /** After this time, no repeated first packet can still arrive. */
    static final long INITIAL_PACKET_LIFETIME = 10_000;

    /** When a dial makes further attempts if it races. */
    private static final long[] RACING = {150, 300};

    private final MemoryTransport transport;
    private final DialRequest request;
    private MemoryConnection connection;
    private final List<Loop.Cancellable> timers = new ArrayList<>();
    private List<Cookie> refusedCookies = List.of();
    private boolean ended;

    MemoryDial(MemoryTransport transport, DialRequest request) {
        this.transport = transport;
        this.request = request;
        this.connection = new MemoryConnection(transport, request.address(), this);
    }

    @Override
    public DialRequest request() {
        return request;
    }

    @Override
    public List<Cookie> refusedCookies() {
        return refusedCookies;
    }

    @Override
    public void redial(List<Cookie> refused) {
        if (!ended) {
            refusedCookies = refused;
            connection = new MemoryConnection(transport, request.address(), this);
            start();
        }
    }

    void start() {
        for (long delay : INITIAL_PACKET_DELAYS) {
            after(delay, () -> transport.sendInitial(connection, false));
        }
        if (request.racing()) {
            for (long delay : RACING) {
                after(delay, () -> transport.sendInitial(connection, true));
            }
        }
        after(request.timeoutMillis(), () -> onTimeout(request.timeoutMillis()));
    }

    private void onTimeout(long elapsed) {
        long extension = DialRequest.extensionMillis(elapsed, transport.listener());
        if (extension > 0) {
            after(extension, () -> onTimeout(elapsed + extension));
        } else {
            abandon(new DialFailure(DialFailure.Kind.UNREACHABLE, null, "nothing answered within " + elapsed + " ms"));
        }
    }

    private void after(long millis, Runnable task) {
        timers.add(transport.loop().schedule(task, millis));
    }

    /** The other end answered. */
    void connected() {
        cancelTimers();
    }

    void abandon(DialFailure failure) {
        failed(failure);
        connection.close(CloseReason.NONE, "the dial was cancelled");
    }

    @Override
    public void failed(DialFailure failure) {
        if (end()) {
            transport.listener().dialFailed(request, failure);
        }
    }

    void succeeded() {
        end();
    }

    private boolean end() {
        if (ended) {
            return false;
        }
        ended = true;
        cancelTimers();
        transport.dialEnded(this);
        return true;
    }

    private void cancelTimers() {
        timers.forEach(Loop.Cancellable::cancel);
        timers.clear();
    }
}
