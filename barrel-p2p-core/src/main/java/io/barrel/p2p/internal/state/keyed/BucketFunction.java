package io.barrel.p2p.internal.state.keyed;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Runs a command on a bucket. The core knows the bytes of neither. Called on the loop, so it must be short. */
@FunctionalInterface
public interface BucketFunction {

    /** A time in milliseconds that does not come. */
    long NEVER = Long.MAX_VALUE / 4;

    /**
     * The effect of a command.
     *
     * @param result for the caller
     * @param state the new state of the bucket; null if it has not changed
     * @param fullInMillis when the new state is as good as none, at most {@link #NEVER}
     * @param expiresInMillis when it is to be forgotten, at most {@link #NEVER}
     */
    record Effect(ByteBuffer result, @Nullable ByteBuffer state, long fullInMillis, long expiresInMillis) {}

    /**
     * Runs a command. What it throws reaches the caller as text.
     *
     * @param state null if there is no such bucket
     * @param wallMillis the time of day, in milliseconds since 1970
     */
    Effect apply(byte @Nullable [] state, byte[] command, long wallMillis);
}
