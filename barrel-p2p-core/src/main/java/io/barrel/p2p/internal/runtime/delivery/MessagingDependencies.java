package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.messaging.MessagingConfig;
import java.util.concurrent.Executor;

/**
 * The dependencies of messaging.
 *
 * @param config its parameters
 * @param memory for messages and broadcasts
 * @param handlers the handlers of the application
 * @param executor runs handlers
 * @param nestedExecutor runs the handlers of nested requests while the regular handler threads are blocked
 * @param internalExecutor runs the handlers of the node's own messages
 * @param failures takes the one-way messages that fail or are dropped
 */
public record MessagingDependencies(
        MessagingConfig config,
        NodeMemory memory,
        HandlerRegistry handlers,
        Executor executor,
        Executor nestedExecutor,
        Executor internalExecutor,
        FailureReporter failures) {

    /** Maximum number of nested requests that are handled on extra threads at the same time. */
    public static final int MAX_NESTED = 256;

    /** These dependencies for the node's own messages, which wait for no thread of the application's handlers. */
    MessagingDependencies on(Executor own) {
        return new MessagingDependencies(config, memory, handlers, own, own, own, failures);
    }
}
