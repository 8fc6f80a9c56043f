package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.base.framing.Buffers;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.HandshakeDriver;
import io.barrel.p2p.internal.protocol.handshake.AuthenticatedPeer;
import io.barrel.p2p.internal.protocol.handshake.HandshakeInput;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's real handshake over a connection in memory. */
final class MemoryAuthentication extends HandshakeDriver {

    private static final Logger log = LoggerFactory.getLogger(MemoryAuthentication.class);

    private final MemoryConnection connection;
    private final long startMillis;

    MemoryAuthentication(MemoryConnection connection) {
        super(
                connection.transport().authenticator(),
                connection.transport().reports(),
                connection.dial(),
                connection.certificate(),
                connection.other().certificate(),
                connection.remoteAddress());
        this.connection = connection;
        this.startMillis = connection.loop().now();
    }

    void received(MemoryMessage message) {
        if (message instanceof MemoryMessage.Authentication authentication) {
            feed(authentication.bytes().duplicate());
            return;
        }
        boolean opensLink = message instanceof MemoryMessage.ControlStream && !connection.dialled();
        if (opensLink) {
            feed(new HandshakeInput.ControlStreamOpened());
        } else {
            fail(AuthFailure.MALFORMED_MESSAGE, "the peer sent data before it was authenticated");
        }
    }

    @Override
    protected void send(ByteBuffer bytes) {
        connection.send(new MemoryMessage.Authentication(Buffers.copy(bytes)));
    }

    @Override
    protected void onEstablished(AuthenticatedPeer peer) {
        connection.transport().process().charge(Cost.HANDSHAKE);
        MemoryLink link = new MemoryLink(connection, peer);
        connection.linked(link);
        if (connection.dialled()) {
            connection.send(new MemoryMessage.ControlStream());
        }
        link.announce(connection.dial());
    }

    @Override
    protected void onError(Throwable cause) {
        if (cause instanceof LinkageError missing) {
            throw missing;
        }
        log.atError().setCause(cause).log("The authentication handshake failed here");
    }

    @Override
    protected void close(CloseReason reason, String detail) {
        connection.close(reason, detail);
    }

    @Override
    protected void schedule(Runnable task, long delayMillis) {
        connection.loop().schedule(task, delayMillis);
    }

    @Override
    protected boolean isClosed() {
        return connection.hasEnded();
    }

    @Override
    protected PeerAddress remoteAddress() {
        return connection.remoteAddress();
    }

    @Override
    protected long wallMillis() {
        return connection.transport().clock().millis();
    }

    @Override
    protected long elapsedNanos() {
        return TimeUnit.MILLISECONDS.toNanos(connection.loop().now() - startMillis);
    }
}
