package io.barrel.p2p.internal.base.problem;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.CallSite.Backlog;
import io.barrel.p2p.internal.base.concurrent.RunningTask.Call;
import io.barrel.p2p.internal.base.concurrent.ThreadStackTrace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The check for calls of application code that hold up others. A call is timed from the first poll that sees it. Not
 * thread-safe: checks never run concurrently.
 */
final class BlockedCalls implements Supplier<Stream<Problem>> {

    private static final long BLOCKED_MILLIS = 30_000;

    /** A longer time between two polls is a pause of the process, for which no call is to blame. */
    private static final long MAX_GAP_MILLIS = 5_000;

    private static final List<String> PLATFORM = List.of("java.", "jdk.", "sun.");

    /** What stands between the node and the application's method on a stack. */
    private static final List<String> FRAMEWORKS = List.of(
            "io.barrel.p2p.internal.",
            "io.barrel.p2p.spring.",
            "io.barrel.p2p.messaging.",
            "io.barrel.p2p.BarrelP2p",
            "io.micrometer.",
            "kotlin",
            "org.springframework.",
            "reactor.");

    private final Supplier<Stream<Call>> calls;
    private final ProblemTable table;

    private Map<Call, Long> firstSeen = Map.of();
    private long lastPoll;
    private long unpausedMillis;

    BlockedCalls(Supplier<Stream<Call>> calls, ProblemTable table) {
        this.calls = calls;
        this.table = table;
        this.lastPoll = table.now() - table.skipped();
    }

    @Override
    public Stream<Problem> get() {
        long poll = table.now() - table.skipped();
        unpausedMillis += Math.min(poll - lastPoll, MAX_GAP_MILLIS);
        lastPoll = poll;
        long now = unpausedMillis + table.skipped();
        Map<Call, Long> seen = new HashMap<>();
        calls.get().forEach(call -> seen.put(call, firstSeen.getOrDefault(call, now)));
        firstSeen = seen;
        // One for each subject, because a stack trace stops its thread.
        Map<String, Problem> found = new HashMap<>();
        seen.entrySet().stream()
                .filter(call -> now - call.getValue() >= BLOCKED_MILLIS)
                .sorted(Map.Entry.comparingByValue())
                .forEach(call -> report(call.getKey(), now - call.getValue(), found));
        return found.values().stream();
    }

    private static void report(Call call, long millis, Map<String, Problem> found) {
        String subject = call.site().subject();
        Problem known = found.get(subject);
        Backlog backlog = known == null || known.isAdvice() ? call.backlog() : Backlog.NONE;
        if (backlog == Backlog.CALLS || (backlog == Backlog.ONE_WAY && known == null)) {
            found.put(subject, problem(call, millis, backlog));
        }
    }

    private static Problem problem(Call call, long millis, Backlog backlog) {
        Throwable stack = new ThreadStackTrace(call.thread());
        String subject = call.site().subject();
        String cause = "One call of " + call.site().description() + " has not returned for " + millis / 1_000
                + " s, and " + (backlog == Backlog.ONE_WAY ? "one-way messages wait" : "others wait or have timed out")
                + " behind it." + where(call.thread(), stack.getStackTrace());
        String fix = "Set a timeout on what it waits for, or move slow work to another thread. The log has its stack.";
        Problem problem = backlog == Backlog.ONE_WAY
                ? ProblemCode.LISTENER_BLOCKED.advice(subject, cause, fix)
                : ProblemCode.LISTENER_BLOCKED.warning(subject, cause, fix);
        return problem.causedBy(stack);
    }

    /** Names the outermost frame of the application, and the innermost one outside the JDK. */
    private static String where(Thread thread, StackTraceElement[] stack) {
        List<StackTraceElement> frames = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            if (frame.getClassName().equals(ApplicationCode.class.getName()) && code(frames) >= 0) {
                break;
            }
            if (!isIn(frame, PLATFORM) && !frame.getClassName().contains("$$")) {
                frames.add(frame);
            }
        }
        if (frames.isEmpty()) {
            return "";
        }
        int code = code(frames);
        return (code < 0 ? "" : " The code is " + text(frames.get(code)) + ".") + " Its thread " + thread.getName()
                + " is at " + text(frames.get(0)) + ".";
    }

    private static int code(List<StackTraceElement> frames) {
        int index = frames.size() - 1;
        while (index >= 0 && isIn(frames.get(index), FRAMEWORKS)) {
            index--;
        }
        return index;
    }

    private static boolean isIn(StackTraceElement frame, List<String> packages) {
        return packages.stream().anyMatch(frame.getClassName()::startsWith);
    }

    private static String text(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                + frame.getLineNumber() + ")";
    }
}
