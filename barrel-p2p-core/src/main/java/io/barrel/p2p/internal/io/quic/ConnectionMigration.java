package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.protocol.handshake.AuthenticatedPeer;
import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.path.MigrationException.Reason;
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
final class ConnectionMigration {

    /** Maximum number of migrations of a link. */
    static final int MAX_MIGRATIONS = 40;

    /** Interval of pings from a new port until the peer responds there. */
    private static final long ANNOUNCE_MILLIS = 200;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.Migration");

    private final QuicConnection connection;
    private final AuthenticatedPeer peer;
    private final KeepAlive keepAlive;
    private final Runnable request;
    private final AddressSockets sockets;
    private final ConnectionRegistry connections;

    /** Called when the migration ends; null while there is none. */
    private @Nullable Consumer<@Nullable MigrationException> callback;

    private @Nullable Future<?> timeoutTask;

    /** The previous socket, until a packet of the peer arrives at the new one. */
    private @Nullable Channel previousSocket;

    private int migrations;

    /**
     * A link that has not moved.
     *
     * @param request asks the peer to move it
     */
    ConnectionMigration(QuicConnection connection, AuthenticatedPeer peer, KeepAlive keepAlive, Runnable request) {
        this.connection = connection;
        this.peer = peer;
        this.keepAlive = keepAlive;
        this.request = request;
        this.sockets = connection.connections().sockets();
        this.connections = connection.connections();
    }

    /** See {@link Link#migrate}. */
    void begin(long timeoutMillis, Consumer<@Nullable MigrationException> ended) {
        if (connection.hasEnded()) {
            ended.accept(failure(Reason.NOT_LINKED, "it has ended"));
        } else if (callback != null) {
            ended.accept(failure(Reason.REFUSED, "it is being moved already"));
        } else if (connection.dialled()) {
            migrate(timeoutMillis, ended);
        } else {
            await(timeoutMillis, ended);
            request.run();
        }
    }

    /** The peer asks this node to move the link. */
    void onRequested() {
        if (callback == null && connection.dialled() && connection.route().isEmpty() && !connection.hasEnded()) {
            migrate(Long.MAX_VALUE, failure -> {});
        }
    }

    private void migrate(long timeoutMillis, Consumer<@Nullable MigrationException> ended) {
        if (migrations >= MAX_MIGRATIONS) {
            ended.accept(failure(Reason.REFUSED, "it was moved " + migrations + " times"));
            return;
        }
        Channel socket;
        try {
            socket = sockets.openFor(connection.remote(), this::onPacket);
        } catch (IOException e) {
            ended.accept(failure(Reason.REFUSED, String.valueOf(e.getMessage())));
            return;
        }
        migrations++;
        previousSocket = sockets.redirect(connection.remote(), socket);
        // Each end counts the other as lost after the idle timeout.
        long max = connection.connections().config().link().idleTimeout().toMillis() / 2;
        await(Math.min(timeoutMillis, max), ended);
        announce();
    }

    /** Packets from the new port make the peer probe it, and its probe may be lost. */
    private void announce() {
        if (previousSocket != null) {
            keepAlive.ping();
            connections.schedule(this::announce, ANNOUNCE_MILLIS);
        }
    }

    private void await(long timeoutMillis, Consumer<@Nullable MigrationException> ended) {
        callback = ended;
        timeoutTask = connections.schedule(() -> onTimeout(timeoutMillis), timeoutMillis);
    }

    /** A packet of the peer has come to a socket of this link. */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    private void onPacket(Channel socket) {
        Channel before = previousSocket;
        if (before != null && socket == sockets.socketFor(connection.remote())) {
            previousSocket = null;
            sockets.closeAfterDrain(before);
            end(null);
        }
    }

    /** Whether this node sends from a new port, and has received nothing there yet. */
    boolean isUnconfirmed() {
        return previousSocket != null;
    }

    /** The peer, which dialled, has proved that it is at another address. */
    void onValidated() {
        end(null);
    }

    private void onTimeout(long timeoutMillis) {
        Channel before = previousSocket;
        if (before != null) {
            previousSocket = null;
            sockets.closeAfterDrain(sockets.redirect(connection.remote(), before));
            // The peer may send to the new port by now.
            keepAlive.ping();
        }
        String what = connection.dialled() ? "nothing arrived at the new port" : "that node did not move it";
        end(failure(Reason.TIMEOUT, what + " within " + timeoutMillis + " ms"));
    }

    /** The connection has ended. */
    void close() {
        if (previousSocket != null) {
            sockets.release(previousSocket);
            previousSocket = null;
        }
        sockets.release(sockets.socketFor(connection.remote()));
        end(failure(Reason.NOT_LINKED, "it has ended"));
    }

    private void end(@Nullable MigrationException failure) {
        Consumer<@Nullable MigrationException> listener = callback;
        if (listener != null && timeoutTask != null) {
            callback = null;
            timeoutTask.cancel(false);
            log.atDebug()
                    .addKeyValue("peer", peer.node())
                    .setCause(failure)
                    .log("An attempt to move a link to another port has ended");
            listener.accept(failure);
        }
    }

    private MigrationException failure(Reason reason, String why) {
        return new MigrationException(reason, "The link to " + peer.node() + " was not moved: " + why);
    }
}
