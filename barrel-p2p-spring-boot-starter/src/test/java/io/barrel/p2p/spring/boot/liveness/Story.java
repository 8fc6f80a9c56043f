package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.test.internal.memory.VirtualTime;
import io.barrel.testsupport.LogCapture;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What has happened in one seed, and the first rule that was broken. */
final class Story implements AutoCloseable {

    private final VirtualTime time;
    private final Consumer<String> listener;
    private final List<String> lines = new ArrayList<>();
    private final LogCapture log = new LogCapture("io.barrel.p2p");
    private @Nullable String violation;

    /** Ends a seed at its first violation. */
    static final class Failed extends RuntimeException {

        private static final long serialVersionUID = 1;

        Failed(String violation) {
            super(violation, null, false, false);
        }
    }

    Story(VirtualTime time, Consumer<String> listener) {
        this.time = time;
        this.listener = listener;
    }

    void tell(String event) {
        long seconds = time.now() / 1_000;
        String line = seconds / 60 + (seconds % 60 < 10 ? ":0" : ":") + seconds % 60 + " " + event;
        lines.add(line);
        listener.accept(line);
    }

    /** Does not throw, because nodes catch what their jobs and tasks throw. */
    void violate(String rule) {
        if (violation == null) {
            violation = rule;
            tell("VIOLATION: " + rule);
        }
    }

    void stopIfViolated() {
        if (violation != null) {
            throw new Failed(violation);
        }
    }

    List<String> lines() {
        return lines;
    }

    /** How many warnings the nodes have logged. */
    int logPosition() {
        return log.warnings().size();
    }

    boolean hasWarning(int sincePosition, String text) {
        return log.warnings().stream().skip(sincePosition).anyMatch(warning -> warning.contains(text));
    }

    @Override
    public void close() {
        log.close();
    }
}
