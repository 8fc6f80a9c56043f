package io.barrel.p2p.internal.io.discovery;

import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.base.text.LogSafeText;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs failures that repeat: as a warning when a source begins to fail or fails in another way than before, at debug
 * level while it keeps failing in the same way, and at info level when it works again. Any thread; remembers one
 * message per source, of at most 1,024.
 */
final class DeduplicatingFailureLog {

    private static final int MAX_REMEMBERED = 1_024;

    private final Logger log;
    private final Map<String, String> messages = new HashMap<>();

    DeduplicatingFailureLog(Logger log) {
        this.log = log;
    }

    /** The source failed; {@code operation} is the operation, such as "look-up of contacts". */
    synchronized void onFailure(String source, String operation, Throwable failure) {
        String reason = LogSafeText.of(FileProblem.of(failure));
        if (messages.size() >= MAX_REMEMBERED) {
            messages.clear();
        }
        boolean changed = !reason.equals(messages.put(source + ' ' + operation, reason));
        log.atLevel(changed ? Level.WARN : Level.DEBUG)
                .addKeyValue("sourceName", source)
                .addKeyValue("reason", reason)
                // The message of a checked exception says enough; anything else is a defect and needs its stack trace.
                .setCause(changed && (failure instanceof RuntimeException || failure instanceof Error) ? failure : null)
                .log("{} failed at {}: {}", operation, source, reason);
    }

    /** The source worked. */
    synchronized void onSuccess(String source, String operation) {
        if (messages.remove(source + ' ' + operation) != null) {
            log.atInfo().addKeyValue("sourceName", source).log("{} works again at {}", operation, source);
        }
    }
}
