package io.barrel.p2p.spring.boot.internal.bucket4j;

import io.barrel.p2p.internal.state.keyed.BucketFunction;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.remote.CommandResult;
import io.github.bucket4j.distributed.remote.MutableBucketEntry;
import io.github.bucket4j.distributed.remote.RemoteBucketState;
import io.github.bucket4j.distributed.remote.Request;
import io.github.bucket4j.distributed.serialization.InternalSerializationHelper;
import io.github.bucket4j.distributed.serialization.SerializationStyle;
import io.github.bucket4j.distributed.versioning.BackwardCompatibilityException;
import io.github.bucket4j.distributed.versioning.Version;
import io.github.bucket4j.distributed.versioning.Versions;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs one command of Bucket4j on the owner of its key. On the loop. */
final class BucketCommand {

    private static final SerializationStyle STYLE = SerializationStyle.BYTE_BUFFER;

    private BucketCommand() {}

    /** As {@link BucketFunction#apply}. Bucket4j's own transaction would not read the clock of the node. */
    static BucketFunction.Effect run(byte @Nullable [] state, byte[] command, long wallMillis) {
        Version version = Versions.getOldest();
        try {
            Request<?> request = InternalSerializationHelper.deserializeRequest(command, STYLE);
            version = request.getBackwardCompatibilityVersion();
            long nanos =
                    Objects.requireNonNullElse(request.getClientSideTime(), TimeUnit.MILLISECONDS.toNanos(wallMillis));
            MutableBucketEntry entry = new MutableBucketEntry(state);
            ByteBuffer result = encode(request.getCommand().execute(entry, nanos), version);
            if (!entry.isStateModified()) {
                return new BucketFunction.Effect(result, null, 0, 0);
            }
            ExpirationAfterWriteStrategy expiration = request.getExpirationStrategy();
            long timeToLive = expiration == null ? -1 : expiration.calculateTimeToLiveMillis(entry.get(), nanos);
            return new BucketFunction.Effect(
                    result,
                    ByteBuffer.wrap(entry.getStateBytes(version)),
                    fullInMillis(entry.get(), nanos),
                    timeToLive < 0 ? BucketFunction.NEVER : Math.min(timeToLive, BucketFunction.NEVER));
        } catch (BackwardCompatibilityException e) {
            return new BucketFunction.Effect(encode(e.toResult(), version), null, 0, 0);
        }
    }

    private static long fullInMillis(RemoteBucketState state, long nanos) {
        long fullIn = state.calculateFullRefillingTime(nanos);
        return fullIn <= 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(fullIn) + 1;
    }

    private static ByteBuffer encode(CommandResult<?> result, Version version) {
        return ByteBuffer.wrap(InternalSerializationHelper.serializeResult(result, version, STYLE));
    }
}
