package io.barrel.p2p.discovery;

import io.barrel.p2p.error.FileProblem;
import io.barrel.p2p.text.ShownText;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs failures that repeat: as a warning when a source begins to fail or fails in another way than before, at debug
 * level while it keeps failing in the same way, and at info level when it works again. Any thread; remembers one
 * message per source, of at most 1,024.
 */
final class RepeatedFailures {

    private static final int MAX_REMEMBERED = 1_024;

    private final Logger log;
    private final Map<String, String> messages = new HashMap<>();

    RepeatedFailures(Logger log) {
        this.log = log;
    }

    /** The source failed; {@code doing} is the operation, such as "look-up of contacts". */
    synchronized void failed(String source, String doing, Throwable failure) {
        String reason = ShownText.of(FileProblem.of(failure));
        if (messages.size() >= MAX_REMEMBERED) {
            messages.clear();
        }
        boolean news = !reason.equals(messages.put(source + ' ' + doing, reason));
        log.atLevel(news ? Level.WARN : Level.DEBUG)
                .addKeyValue("sourceName", source)
                .addKeyValue("reason", reason)
                // The message of a checked exception says enough; anything else is a defect and needs its stack trace.
                .setCause(news && (failure instanceof RuntimeException || failure instanceof Error) ? failure : null)
                .log("{} failed at {}: {}", doing, source, reason);
    }

    /** The source worked. */
    synchronized void worked(String source, String doing) {
        if (messages.remove(source + ' ' + doing) != null) {
            log.atInfo().addKeyValue("sourceName", source).log("{} works again at {}", doing, source);
        }
    }
}
