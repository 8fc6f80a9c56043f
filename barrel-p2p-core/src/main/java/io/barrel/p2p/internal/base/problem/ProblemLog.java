package io.barrel.p2p.internal.base.problem;

import io.barrel.p2p.internal.base.text.LogSafeText;
import java.util.EnumMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * The log lines of problems, with a rate limit for each code. They are queued under the lock of the table and written
 * outside it, because an appender may block, or call the node.
 */
final class ProblemLog {

    static final int LINES_PER_MINUTE = 10;

    private static final long MINUTE_MILLIS = 60_000;
    private static final String LOGGER = "io.barrel.p2p.Problems";

    private record Window(long start, int lines) {}

    private final Map<ProblemCode, Window> windows = new EnumMap<>(ProblemCode.class);
    private final Queue<LoggingEventBuilder> lines = new ConcurrentLinkedQueue<>();

    /** Null before the first start, which may generate the name. */
    @Nullable
    String node;

    static void onUnknownCode(String text) {
        LoggerFactory.getLogger(LOGGER)
                .warn(
                        "barrel.p2p.problems.acknowledged: ignoring '{}', whose code this release does not know",
                        LogSafeText.of(text));
    }

    /** Returns false if the code has used up its lines for now. */
    boolean tryReport(Problem problem, boolean acknowledged, long now) {
        Window window = windows.get(problem.code());
        if (window == null || now - window.start() >= MINUTE_MILLIS) {
            window = new Window(now, 0);
        } else if (window.lines() == LINES_PER_MINUTE) {
            return false;
        }
        windows.put(problem.code(), new Window(window.start(), window.lines() + 1));
        String more =
                window.lines() + 1 == LINES_PER_MINUTE ? " More of this code are logged later, if they last." : "";
        if (acknowledged) {
            lines.add(line(Level.INFO, problem, " is acknowledged: " + problem.cause() + more));
        } else {
            Level level = problem.severity() == Problem.Severity.ERROR ? Level.ERROR : Level.WARN;
            lines.add(line(
                            problem.quiet() || problem.isAdvice() ? Level.INFO : level,
                            problem,
                            ": " + problem.cause() + " " + problem.fix() + more)
                    .setCause(problem.failure()));
        }
        return true;
    }

    void onEnded(Problem problem) {
        lines.add(line(Level.INFO, problem, " has ended"));
    }

    void flush() {
        for (LoggingEventBuilder line = lines.poll(); line != null; line = lines.poll()) {
            line.log();
        }
    }

    private LoggingEventBuilder line(Level level, Problem problem, String text) {
        String name = problem.code().id();
        LoggingEventBuilder line =
                LoggerFactory.getLogger(LOGGER).atLevel(level).addKeyValue("code", name);
        for (Map.Entry<String, Object> key : problem.keys().entrySet()) {
            line = line.addKeyValue(key.getKey(), key.getValue());
        }
        if (node != null) {
            line = line.addKeyValue("node", node);
        }
        if (problem.subject() != null) {
            String subject = LogSafeText.of(problem.subject());
            line = line.addKeyValue("subject", subject);
            name += ":" + subject;
        }
        return line.setMessage((problem.isAdvice() ? "Advice " : "Problem ") + name + text);
    }
}
