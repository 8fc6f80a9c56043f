package io.barrel.p2p.spring.boot.internal.endpoint;

import io.barrel.p2p.backup.BackupException;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.membership.JoinException;
import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.security.TrustStoreFullException;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.wire.MalformedInputException;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An endpoint operation was refused or failed. Has the HTTP status; the message is meant for the operator. */
public final class P2pOperationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final Logger logger =
            LoggerFactory.getLogger("io.barrel.p2p.spring.boot.actuate.P2pOperationException");

    private static final int SHOWN = 64;

    private final int status;
    private final String error;

    /** Creates a refusal with any HTTP status. */
    public P2pOperationException(int status, String error, String reason) {
        super(reason);
        this.status = status;
        this.error = error;
    }

    /** Invalid input: 400. The code {@code error} is machine-readable, the reason human-readable. */
    public static P2pOperationException badRequest(String error, String reason) {
        return new P2pOperationException(400, error, reason);
    }

    public static P2pOperationException forbidden() {
        return new P2pOperationException(
                403, "not_permitted", "Only users with a role of management.endpoint.p2p.roles may operate this node.");
    }

    /** The path names something that does not exist: 404. */
    public static P2pOperationException notFound(String error, String reason) {
        return new P2pOperationException(404, error, reason);
    }

    /** The present state of the cluster does not allow it: 409. */
    public static P2pOperationException conflict(String error, String reason) {
        return new P2pOperationException(409, error, reason);
    }

    /** The node cannot do it now, or the operation failed: 503. */
    public static P2pOperationException unavailable(String error, String reason) {
        return new P2pOperationException(503, error, reason);
    }

    /** The node is stopped: 503. */
    public static P2pOperationException notRunning() {
        return unavailable("not_running", "The node is stopped.");
    }

    /** Turns a failure inside the node into a response for the operator. An unexpected one is only logged, not sent. */
    public static P2pOperationException of(Throwable failure) {
        if (failure instanceof P2pOperationException known) {
            return known;
        }
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof MalformedInputException) {
            return badRequest("malformed_input", message);
        }
        if (failure instanceof TrustStoreFullException) {
            return new P2pOperationException(409, "trust_store_full", message);
        }
        if (failure instanceof JoinException) {
            return unavailable("join_failed", message);
        }
        if (failure instanceof MigrationException migration) {
            return migration.reason() == MigrationException.Reason.NOT_LINKED
                    ? notFound("unknown_node", message)
                    : unavailable("migration_failed", message);
        }
        if (failure instanceof BackupException refusal) {
            int status = switch (refusal.reason()) {
                case UNKNOWN_FILE -> 404;
                case UNREADABLE_FILE, TOO_MANY_FILES, BUSY -> 409;
                case NOT_SYNCHRONIZED -> 503;
            };
            return new P2pOperationException(status, refusal.reason().word(), message);
        }
        if (failure instanceof UncheckedIOException || failure instanceof StoreException) {
            return unavailable("io_error", message);
        }
        if (failure instanceof IllegalStateException) {
            return new P2pOperationException(409, "wrong_state", message);
        }
        logger.atError().setCause(failure).log("An operation of the p2p endpoint failed");
        return unavailable("internal_error", "The operation failed; the log of the application says why.");
    }

    public int status() {
        return status;
    }

    public FailureDescriptor descriptor() {
        return new FailureDescriptor(error, String.valueOf(getMessage()));
    }

    /** Text that a caller sent, cut to a bounded length and put on one line. */
    public static String sanitize(String text) {
        return LogSafeText.of(text, SHOWN);
    }
}
