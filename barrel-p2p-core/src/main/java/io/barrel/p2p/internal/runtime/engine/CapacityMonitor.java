package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.protocol.replica.CapacityLimit;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Reports a limit from the first command that it refuses until there is room again. On the loop. */
final class CapacityMonitor {

    /** A problem ends only after this long without a refusal, so that it does not flap while entries come and go. */
    private static final long REVIEW_MILLIS = 5_000;

    private static final int MAX_LIMITS = 100;

    private final Loop loop;
    private final Problems problems;

    /** The limits that caused the latest refusals, by name. */
    private final Map<String, CapacityLimit> limits = new HashMap<>();

    /** The heap is also polled, because imports and other nodes fill it too. */
    CapacityMonitor(Loop loop, Problems problems, MemoryBudget heap) {
        this.loop = loop;
        this.problems = problems;
        CapacityLimit limit = CapacityLimit.ofHeap(heap);
        problems.check(() ->
                limit.reached().getAsBoolean() ? Stream.of(problem(limit, heap.exhaustedMessage())) : Stream.empty());
    }

    void onResult(CommandResult result) {
        CapacityLimit limit = result.limit();
        if (limit != null && limits.replace(limit.name(), limit) == null && limits.size() < MAX_LIMITS) {
            limits.put(limit.name(), limit);
            problems.raise(problem(limit, result.detail()));
            loop.schedule(() -> review(limit), REVIEW_MILLIS);
        }
    }

    @SuppressWarnings("ReferenceEquality") // each refusal has its own instance
    private void review(CapacityLimit previous) {
        CapacityLimit latest = limits.getOrDefault(previous.name(), previous);
        if (latest != previous || latest.reached().getAsBoolean()) {
            loop.schedule(() -> review(latest), REVIEW_MILLIS);
        } else {
            limits.remove(latest.name());
            problems.clear(ProblemCode.CAPACITY_REACHED, latest.name());
        }
    }

    private static Problem problem(CapacityLimit limit, String detail) {
        return ProblemCode.CAPACITY_REACHED.error(limit.name(), "Additions fail: " + detail + ".", limit.fix());
    }
}
