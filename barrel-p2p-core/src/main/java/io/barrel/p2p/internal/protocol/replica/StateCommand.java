package io.barrel.p2p.internal.protocol.replica;

/**
 * A change that this node submits to one of its {@linkplain ReplicatedState replicated states}. Compared by identity to
 * find its {@link CommandResult}.
 */
public interface StateCommand {

    /** The name of the replicated state it is for. */
    String stateName();

    /**
     * Whether it bypasses the limit on pending commands: nothing retries it, and without it the node would wait for
     * something that has ended, or never begin its work. Such commands are few.
     */
    default boolean isMandatory() {
        return false;
    }

    /**
     * How many bytes of application data it holds that are nowhere else yet, such as the value of a key. While too
     * many are pending, it is refused. 0 for what must not be refused for lack of memory.
     */
    default int size() {
        return 0;
    }

    /** Whether its state may answer it during a later input. */
    default boolean mayWait() {
        return false;
    }
}
