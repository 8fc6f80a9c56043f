package io.barrel.p2p.internal.base.error;

import io.barrel.p2p.internal.base.text.LogSafeText;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Explains why a call fails while the node does not run, and logs it. Any thread may call it; its state is a volatile
 * flag and a concurrent set.
 */
public final class NotRunning {

    /** Max distinct lines that are logged, so that no program fills the log. */
    public static final int MAX_LOGGED_LINES = 100;

    private final Logger log;
    private final Supplier<Optional<String>> failure;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    /**
     * For a node that logs to that logger.
     *
     * @param failure describes the error that has stopped it, if one has
     */
    public NotRunning(Logger log, Supplier<Optional<String>> failure) {
        this.log = log;
        this.failure = failure;
    }

    /** The node has stopped. */
    public void onStopped() {
        stopped = true;
    }

    /** Why nothing can be done, and when it can. */
    public String reason() {
        Optional<String> error = failure.get();
        if (error.isPresent()) {
            return "this node has stopped because of an error. " + error.get();
        }
        return stopped
                ? "this node has stopped. Do that earlier: in a Spring application in a method with"
                        + " @EventListener(ContextClosedEvent.class), elsewhere before BarrelP2p.stop()"
                : "this node has not started yet. Do that later: in a Spring application in an ApplicationRunner or a"
                        + " method with @EventListener(ApplicationReadyEvent.class), elsewhere after BarrelP2p.start()";
    }

    /** Why one thing cannot be done, such as {@code publish to news}. */
    public String message(String what) {
        return "Cannot " + what + ": " + reason();
    }

    /** As {@link #message}, and logs it, because callers often ignore the result. */
    public String warnAndMessage(String what) {
        warn(what, reason());
        return message(what);
    }

    /** Logs once that something cannot be done, and why. */
    public void warn(String what, String reason) {
        String shown = LogSafeText.of(what);
        if (logged.size() < MAX_LOGGED_LINES && logged.add(shown + ": " + reason)) {
            log.atWarn().log("Cannot {}: {}", shown, reason);
        }
    }

    /**
     * Something was looked up. That is logged before the first start, because the empty result is misleading then, but
     * not after the stop.
     */
    public void warnIfNotStarted(String what) {
        if (!stopped) {
            warnAndMessage(what);
        }
    }

    /** Logs once that something was looked up and not found before the first synchronization, which proves nothing. */
    public void warnNotSynchronized(String what) {
        warn(
                what,
                "this node is not synchronized yet, so other nodes may have it. Do that later: in a Spring application in"
                        + " a listener of ApplicationReadyEvent, elsewhere after BarrelP2p.synchronization().whenSynchronized()");
    }
}
