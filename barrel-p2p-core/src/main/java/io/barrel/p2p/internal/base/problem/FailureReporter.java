package io.barrel.p2p.internal.base.problem;

import static io.barrel.p2p.messaging.MessagingFailure.TIMEOUT;
import static io.barrel.p2p.messaging.MessagingFailure.UNREACHABLE;

import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.schedule.NotCopiedException;
import io.barrel.p2p.service.NoSuchServiceException;
import io.barrel.p2p.store.StoreException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the failures that nobody may be waiting for, and makes problems of them: calls whose stage applications
 * commonly ignore, and messages that this node drops. Any thread may call it; its state is in concurrent collections
 * and a volatile flag.
 */
public final class FailureReporter {

    /** What has failed. The names in lower case are documented, as tags and as prefixes of subjects. */
    public enum Kind {
        PUBLISH,
        SEND,
        MAP,
        REMINDER,
        EVICTION,
        LISTENER,
        HANDLER,
        NEIGHBOUR;

        private final String id = name().toLowerCase(Locale.ROOT);
    }

    /** The fix for a payload that its receiver cannot read. */
    public static final String FIX_PAYLOAD = "Make the sender's payload fit the receiving method.";

    private static final String FIX_SIZE = "Send less in one call. A stream carries content of any size.";

    private static final Set<MessagingFailure> UNANSWERED = Set.of(UNREACHABLE, TIMEOUT);

    private final Problems problems;
    private final Map<Kind, LongAdder> counters = new ConcurrentHashMap<>();
    private final Set<String> leftToCaller = ConcurrentHashMap.newKeySet();
    private volatile boolean running;

    /** For a node that does not run yet. */
    public FailureReporter(Problems problems) {
        this.problems = problems;
    }

    /** While the node does not run, failed calls are only counted: the clients log that misuse themselves. */
    public void setRunning(boolean running) {
        this.running = running;
    }

    /**
     * Reports it if the stage of a call fails, and returns that stage.
     *
     * @param full the refusal at a limit, which is only counted, because it has a problem of its own
     */
    public <T> CompletionStage<T> watch(Kind kind, String name, Class<?> full, CompletionStage<T> stage) {
        stage.whenComplete((value, failure) -> {
            if (failure == null || failure instanceof CancellationException) {
                return;
            }
            if (full.isInstance(failure.getCause())) {
                counter(kind).increment();
            } else {
                callFailed(kind, name, failure);
            }
        });
        return stage;
    }

    /** Reports the failure of a call for that topic, address, map or cache, and returns it. */
    public <E extends Throwable> E callFailed(Kind kind, String name, E failure) {
        counter(kind).increment();
        if (running && !leftToCaller.contains(kind.id + ":" + name)) {
            Throwable cause = Futures.cause(failure);
            String reason = Objects.requireNonNullElseGet(cause.getMessage(), cause::toString);
            // No caller can avoid one such failure, because a member may die at any time.
            int excused = cause instanceof MessagingException call && UNANSWERED.contains(call.failure()) ? 1 : 0;
            record(ProblemCode.CALLS_FAILING, kind.id + ":" + name, "failed call", reason, fix(cause), excused);
        }
        return failure;
    }

    /** From now on such failures are only counted, because their caller can say more. Returns their subject. */
    public String leaveToCaller(Kind kind, String name) {
        leftToCaller.add(kind.id + ":" + name);
        return kind.id + ":" + name;
    }

    /** Reports that a broadcast or a one-way message was dropped. The reason is a sentence without its full stop. */
    public void dropped(Kind kind, String name, String reason, String fix) {
        counter(kind).increment();
        record(ProblemCode.MESSAGES_DROPPED, kind.id + ":" + name, "dropped message", reason, fix, 0);
    }

    /** The problem is only advice while it has no more events than are excused. */
    private void record(ProblemCode code, String name, String noun, String reason, String fix, int excused) {
        // The name of a service that is called may have any length.
        String subject = LogSafeText.of(name);
        problems.record(code, subject, count -> {
            String cause = Problem.count(count, noun) + " so far. " + reason + (reason.endsWith(".") ? "" : ".");
            return count > excused ? code.warning(subject, cause, fix) : code.advice(subject, cause, fix);
        });
    }

    /**
     * The advice for a failure. It does not mention the call's {@code CompletionStage}, which the application may
     * handle already, or may never see.
     */
    private static String fix(Throwable cause) {
        if (cause instanceof MessagingException call) {
            return switch (call.failure()) {
                case NO_HANDLER -> "Register a handler on the recipient, or send to a node that has one.";
                case TOO_LARGE -> FIX_SIZE;
                case OVERLOADED, REJECTED -> "Send more slowly, or make the recipient's handler faster.";
                default -> "Send to a member that is alive. If the recipient is, check its load and its network.";
            };
        } else if (cause instanceof NoSuchServiceException) {
            return "Start a node that offers the service, or correct its name in the caller.";
        } else if (cause instanceof StoreException store && store.reason() != StoreException.Reason.BUSY) {
            return "Restore this node's access to its disk or database. It then writes these changes.";
        } else if (cause instanceof NotCopiedException || cause.getCause() instanceof NotCopiedException) {
            return "Check the neighbours and their disks. The reminder stays scheduled.";
        }
        return cause instanceof IllegalArgumentException
                ? FIX_SIZE
                : "If the cause names a limit, make fewer calls at once. Otherwise fix this node's other problems.";
    }

    private LongAdder counter(Kind kind) {
        return counters.computeIfAbsent(kind, key -> new LongAdder());
    }

    /** Registers the counters. */
    public void bindTo(MeterRegistry registry) {
        for (Kind kind : Kind.values()) {
            FunctionCounter.builder("barrel.p2p.failures", counter(kind), LongAdder::sum)
                    .description("Failed calls without a reply, and dropped messages")
                    .tag("kind", kind.id)
                    .register(registry);
        }
    }
}
