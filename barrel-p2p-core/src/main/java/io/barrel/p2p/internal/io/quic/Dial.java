package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.HandshakeDriver;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One dial request: resolves the host, tries its addresses, gives the first QUIC connection that is up to
 * authentication and closes the others. If the wrong node answers, it tries the other addresses. Ends exactly once.
 */
final class Dial implements HandshakeDriver.DialHandle {

    private final Dialler dialler;
    private final ConnectionRegistry connections;
    private final DialRequest request;
    private final Loop loop;

    /** Where packets go: to the node, or to a relay of the application. */
    private PeerAddress target;

    private final Set<QuicConnection> connecting = new LinkedHashSet<>();
    private @Nullable HappyEyeballs attempts;
    private @Nullable QuicConnection authenticating;
    private long timeoutMillis;
    private long deadline;
    private Loop.@Nullable Cancellable timeoutTask;
    private boolean multipleAddresses;
    private boolean ended;

    /** The loopback address to which this node is bound, unless the target has such an address too. */
    private @Nullable InetAddress boundLoopback;

    /** The cookies that the node at {@link #refusedBy} has refused. */
    private List<Cookie> refusedCookies = List.of();

    private @Nullable InetSocketAddress refusedBy;
    private String lastDetail = "nothing answered";

    /** Why the first node that answered is not the wanted one: more useful than the silence of other addresses. */
    private @Nullable DialFailure refusal;

    Dial(Dialler dialler, ConnectionRegistry connections, DialRequest request) {
        this.dialler = dialler;
        this.connections = connections;
        this.request = request;
        this.target = request.address();
        this.loop = connections.loop();
        this.timeoutMillis = request.timeoutMillis();
        this.deadline = loop.now() + timeoutMillis;
    }

    @Override
    public DialRequest request() {
        return request;
    }

    /** The cookies that the node which is authenticating has refused within this dial. */
    @Override
    public List<Cookie> refusedCookies() {
        return authenticating != null && authenticating.remote().equals(refusedBy) ? refusedCookies : List.of();
    }

    /** Whether a relay of the application is in between. */
    boolean isRelayed() {
        return !target.equals(request.address());
    }

    void start(HostResolver resolver) {
        startTimeout();
        if (request.route().isPresent()) {
            begin(List.of(dialler.addressOf(request.route().get())));
            return;
        }
        DatagramRelay relay = connections.config().relay();
        NodeId node = request.expected();
        if (relay == null || node == null) {
            resolve(resolver);
            return;
        }
        resolver.destinationOf(relay, node, target)
                .whenComplete((destination, failure) -> execute(() -> onRelayResolved(resolver, destination, failure)));
    }

    private void onRelayResolved(
            HostResolver resolver, HostResolver.@Nullable Destination destination, @Nullable Throwable failure) {
        if (ended) {
            return;
        }
        if (destination == null) {
            String detail = "the DatagramRelay does not say where to dial " + request.expected() + ": " + failure;
            abandon(new DialFailure(DialFailure.Kind.UNRESOLVED, null, detail));
            return;
        }
        target = destination.address();
        if (!request.racing()) {
            destination.timeout().ifPresent(this::extend);
        }
        resolve(resolver);
    }

    /** Restarts the timeout of this dial with the given duration, at most the channel idle timeout. */
    private void extend(Duration timeout) {
        Duration max = connections.config().link().channelIdleTimeout();
        timeoutMillis = (timeout.compareTo(max) > 0 ? max : timeout).toMillis();
        deadline = loop.now() + timeoutMillis;
        cancelTimeout();
        startTimeout();
    }

    private void resolve(HostResolver resolver) {
        resolver.resolve(target.host()).whenComplete((found, failure) -> execute(() -> onResolved(found, failure)));
    }

    private void execute(Runnable task) {
        // A transport that has closed has failed this dial before that.
        Tasks.executeOrDrop(loop, LinkageGuard.task(task));
    }

    private void startTimeout() {
        timeoutTask = loop.schedule(this::onTimeout, Math.max(0, deadline - loop.now()));
    }

    private void onResolved(@Nullable List<InetAddress> found, @Nullable Throwable failure) {
        if (ended) {
            return;
        }
        String host = target.host();
        if (found == null) {
            abandon(new DialFailure(DialFailure.Kind.UNRESOLVED, null, host + " does not resolve: " + failure));
            return;
        }
        multipleAddresses = found.size() > 1;
        InetAddress bound = dialler.boundAddress();
        if (bound.isLoopbackAddress() && found.stream().noneMatch(InetAddress::isLoopbackAddress)) {
            boundLoopback = bound;
        }
        begin(dialler.order().of(host, found).stream()
                .map(address -> new InetSocketAddress(address, target.port()))
                .toList());
    }

    private void begin(List<InetSocketAddress> addresses) {
        attempts = new HappyEyeballs(loop, addresses, request.racing(), address -> dialler.connect(this, address));
        attempts.startNext();
    }

    void started(QuicConnection attempt) {
        connecting.add(attempt);
    }

    /** The QUIC connection of an attempt is up. */
    void onConnected(QuicConnection attempt) {
        if (ended || authenticating != null || attempts == null) {
            attempt.close(CloseReason.RACE_LOST, "another attempt was faster");
            return;
        }
        authenticating = attempt;
        cancelTimeout();
        attempts.onConnected(attempt.remote());
        connecting.remove(attempt);
        closeAttempts(CloseReason.RACE_LOST, "another attempt was faster");
        attempt.authenticate();
    }

    /** An attempt ended before its QUIC connection was up. */
    void onAttemptClosed(QuicConnection attempt, String detail) {
        if (connecting.remove(attempt)) {
            onAttemptFailed(attempt.remote(), detail);
        }
    }

    /** An attempt failed. */
    void onAttemptFailed(InetSocketAddress address, String detail) {
        lastDetail = detail;
        if (!ended && attempts != null && !attempts.onFailed(address) && authenticating == null) {
            abandon(new DialFailure(DialFailure.Kind.UNREACHABLE, null, detail));
        }
    }

    private void onTimeout() {
        long extension = DialRequest.extensionMillis(timeoutMillis, connections.listener());
        if (extension > 0) {
            timeoutMillis += extension;
            deadline = loop.now() + extension;
            startTimeout();
            return;
        }
        boolean unresolved = attempts == null;
        DialFailure.Kind kind = unresolved ? DialFailure.Kind.UNRESOLVED : DialFailure.Kind.UNREACHABLE;
        String what = unresolved ? target.host() + " was not resolved" : lastDetail;
        String detail = what + " within " + timeoutMillis + " ms";
        if (boundLoopback != null) {
            kind = DialFailure.Kind.BOUND_TO_LOOPBACK;
            detail += ", and this node is bound to the loopback address " + boundLoopback.getHostAddress()
                    + ", which reaches no other host";
        }
        abandon(new DialFailure(kind, null, detail));
    }

    /** Ends the dial and whatever belongs to it. */
    void abandon(DialFailure failure) {
        end(refusal == null ? failure : refusal);
        closeAttempts(CloseReason.NONE, "the dial was cancelled");
    }

    /** The authentication failed: the wanted node may be at another address. */
    @Override
    public void failed(DialFailure failure) {
        boolean wanted = failure.responded() && request.expected() != null;
        if (ended || wanted || attempts == null || deadline - loop.now() <= 0) {
            end(failure);
            return;
        }
        if (failure.authentication() == AuthFailure.SELF) {
            // If one loopback address leads to this node, so do the others.
            attempts.drop(address -> address.getAddress().isLoopbackAddress());
        } else if (refusal == null) {
            refusal = failure;
        }
        if (attempts.hasRemaining()) {
            authenticating = null;
            startTimeout();
            attempts.startNext();
        } else {
            end(refusal == null ? failure : refusal);
        }
    }

    /**
     * The node refused the cookie, and may accept another: it is dialled once more, with the full timeout.
     */
    @Override
    public void redial(List<Cookie> refused) {
        if (ended || authenticating == null) {
            return;
        }
        refusedCookies = refused;
        refusedBy = authenticating.remote();
        authenticating = null;
        deadline = loop.now() + timeoutMillis;
        startTimeout();
        dialler.connect(this, refusedBy);
    }

    /** The link is up; it notifies the listener itself. */
    void succeeded() {
        if (multipleAddresses && authenticating != null) {
            dialler.order().prefer(target.host(), authenticating.remote().getAddress());
        }
        end(null);
    }

    private void end(@Nullable DialFailure failure) {
        if (ended) {
            return;
        }
        ended = true;
        cancelTimeout();
        if (attempts != null) {
            attempts.stop();
        }
        dialler.ended(this);
        if (failure != null) {
            connections.listener().dialFailed(request, failure);
        }
    }

    private void closeAttempts(CloseReason reason, String detail) {
        List.copyOf(connecting).forEach(attempt -> attempt.close(reason, detail));
        connecting.clear();
    }

    private void cancelTimeout() {
        if (timeoutTask != null) {
            timeoutTask.cancel();
        }
    }
}
