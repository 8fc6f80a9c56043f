package io.barrel.p2p.transport.quic;

import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.path.MigrationException.Reason;
import io.barrel.p2p.security.AuthenticatedPeer;
import io.barrel.p2p.transport.Link;
import io.netty.channel.Channel;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migrates a link to another port of the node that dialled it. That node sends from the new port at once. The other
 * end keeps sending to the old port until it has validated the new one with a probe. If nothing arrives at the new
 * port, the link falls back to the old one before either end times out. The node that was dialled requests the
 * migration from the other end. Confined to the loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // tasks of the loop, which do nothing when the link has ended
final class Migration {

    /**
     * Maximum number of migrations of a link. Nodes of the first release support 64 addresses, and a NAT may need some
     * of them.
     */
    static final int MAX_MOVES = 40;

    /** Interval of pings from a new port until the peer responds there. */
    private static final long ANNOUNCE_MILLIS = 200;

    private static final Logger log = LoggerFactory.getLogger(Migration.class);

    private final QuicConnection connection;
    private final AuthenticatedPeer peer;
    private final KeepAlive keepAlive;
    private final Runnable request;
    private final AddressSockets sockets;
    private final Connections connections;

    /** Called when the migration ends; null while there is none. */
    private @Nullable Consumer<@Nullable MigrationException> waiting;

    private @Nullable Future<?> bound;

    /** The previous socket, until a packet of the peer arrives at the new one. */
    private @Nullable Channel former;

    private int moves;

    /**
     * A link that has not moved.
     *
     * @param request asks the peer to move it
     */
    Migration(QuicConnection connection, AuthenticatedPeer peer, KeepAlive keepAlive, Runnable request) {
        this.connection = connection;
        this.peer = peer;
        this.keepAlive = keepAlive;
        this.request = request;
        this.sockets = connection.connections().sockets();
        this.connections = connection.connections();
    }

    /** See {@link Link#migrate}. */
    void begin(long boundMillis, Consumer<@Nullable MigrationException> ended) {
        if (connection.hasEnded()) {
            ended.accept(failure(Reason.NOT_LINKED, "it has ended"));
        } else if (waiting != null) {
            ended.accept(failure(Reason.REFUSED, "it is being moved already"));
        } else if (connection.dialled()) {
            move(boundMillis, ended);
        } else if (isKnownToPeer()) {
            await(boundMillis, ended);
            request.run();
        } else {
            String why = "that node has opened it, and runs a version that does not move links";
            ended.accept(failure(Reason.UNSUPPORTED, why));
        }
    }

    /** The peer asks this node to move the link. */
    void requested() {
        if (waiting == null && connection.dialled() && connection.route().isEmpty() && !connection.hasEnded()) {
            move(Long.MAX_VALUE, failure -> {});
        }
    }

    private void move(long boundMillis, Consumer<@Nullable MigrationException> ended) {
        if (moves >= MAX_MOVES) {
            ended.accept(failure(Reason.REFUSED, "it was moved " + moves + " times"));
            return;
        }
        Channel socket;
        try {
            socket = sockets.openFor(connection.remote(), this::arrived);
        } catch (IOException e) {
            ended.accept(failure(Reason.REFUSED, String.valueOf(e.getMessage())));
            return;
        }
        moves++;
        former = sockets.redirect(connection.remote(), socket);
        // Each end counts the other as lost after the idle timeout.
        long most = connection.connections().config().link().idleTimeout().toMillis() / 2;
        await(Math.min(boundMillis, most), ended);
        announce();
    }

    /** Packets from the new port make the peer probe it, and its probe may be lost. */
    private void announce() {
        if (former != null) {
            keepAlive.ping();
            connections.schedule(this::announce, ANNOUNCE_MILLIS);
        }
    }

    private void await(long boundMillis, Consumer<@Nullable MigrationException> ended) {
        waiting = ended;
        bound = connections.schedule(() -> expired(boundMillis), boundMillis);
    }

    /** A packet of the peer has come to a socket of this link. */
    private void arrived(Channel socket) {
        Channel before = former;
        if (before != null && socket == sockets.towards(connection.remote())) {
            former = null;
            sockets.leave(before);
            end(null);
        }
    }

    /** Whether the peer runs a version that supports migration and its probes. */
    boolean isKnownToPeer() {
        return peer.session().capabilities().contains(Link.MIGRATION);
    }

    /** Whether this node sends from a new port, and has received nothing there yet. */
    boolean isUnheard() {
        return former != null;
    }

    /** The peer, which dialled, has proved that it is at another address. */
    void proved() {
        end(null);
    }

    private void expired(long boundMillis) {
        Channel before = former;
        if (before != null) {
            former = null;
            sockets.leave(sockets.redirect(connection.remote(), before));
            // The peer may send to the new port by now.
            keepAlive.ping();
        }
        String what = connection.dialled() ? "nothing came to the new port" : "that node did not move it";
        end(failure(Reason.TIMEOUT, what + " within " + boundMillis + " ms"));
    }

    /** The connection has ended. */
    void close() {
        if (former != null) {
            sockets.release(former);
            former = null;
        }
        sockets.release(sockets.towards(connection.remote()));
        end(failure(Reason.NOT_LINKED, "it has ended"));
    }

    private void end(@Nullable MigrationException failure) {
        Consumer<@Nullable MigrationException> told = waiting;
        if (told != null && bound != null) {
            waiting = null;
            bound.cancel(false);
            log.atDebug()
                    .addKeyValue("peer", peer.node())
                    .setCause(failure)
                    .log("An attempt to move a link to another port has ended");
            told.accept(failure);
        }
    }

    private MigrationException failure(Reason reason, String why) {
        return new MigrationException(reason, "The link to " + peer.node() + " was not moved: " + why);
    }
}
