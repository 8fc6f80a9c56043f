package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.framing.PooledBuffer;
import io.barrel.p2p.internal.protocol.rpc.Batch;
import io.barrel.p2p.internal.protocol.rpc.BatchWriter;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.LoopTask;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A batch of small one-way messages to one address. Threads append to it until the loop seals and sends it. They append
 * under its monitor, which the loop never takes: it seals the batch by swapping the atomic reference to the last
 * message.
 */
final class OneWayBatch extends LoopTask {

    /** Sentinel in place of the last message once the batch is sealed. */
    private static final OneWayMessage SEALED = new OneWayMessage(null, 0, 0);

    private static final OneWayMessage[] NONE = {};
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private final ApplicationMessages messages;
    private final LoopCallQueue requests;
    private final InFlightLimit limit;
    private final NodeId to;
    private final String address;
    private final long timeoutMillis;
    private final AtomicReference<OneWayMessage> last;
    private final long startNanos = System.nanoTime();

    /** Holds the payloads until the batch is sealed. */
    private volatile @Nullable BatchWriter writer;

    /**
     * The capacity requested before the batch was sealed, in bytes; 0 if it has one message. Guarded by this, which the
     * loop never locks.
     */
    private int requestedBytes;

    /** The messages, from sealing until the futures are completed. */
    private OneWayMessage[] sealed = NONE;

    /** The index of the first message that is neither completed nor sent alone. */
    private int first;

    private int bytes;

    /** The call of this batch, from when the batch is sent until it has ended. */
    private @Nullable BatchCall call;

    /** A batch with its first message. */
    OneWayBatch(
            ApplicationMessages messages,
            LoopCallQueue requests,
            InFlightLimit limit,
            NodeId to,
            String address,
            long timeoutMillis,
            OneWayMessage first,
            BatchWriter writer) {
        super(requests);
        this.messages = messages;
        this.requests = requests;
        this.limit = limit;
        this.to = to;
        this.address = address;
        this.timeoutMillis = timeoutMillis;
        this.writer = writer;
        this.last = new AtomicReference<>(first);
    }

    boolean isFor(NodeId node, String otherAddress, long millis) {
        return address.equals(otherAddress) && to.equals(node) && timeoutMillis == millis;
    }

    /**
     * Adds a copy of a message. Any thread.
     *
     * @param size its charge against the limits, in bytes
     * @return null if the batch is full or sealed
     */
    synchronized @Nullable OneWayMessage add(ByteBuffer payload, int size) {
        BatchWriter open = writer;
        OneWayMessage before = Objects.requireNonNull(last.get());
        if (open == null || before == SEALED) {
            return null;
        }
        int length = payload.remaining();
        requestedBytes = before.bytes + length + before.count * Short.BYTES;
        if (!open.write(before.count, before.bytes, payload, length)) {
            return null;
        }
        OneWayMessage cast = new OneWayMessage(before, length, size);
        return last.compareAndSet(before, cast) ? cast : null;
    }

    /**
     * How many bytes are likely to follow the first message of the next batch: none if this one had only one. Any
     * thread.
     */
    synchronized int expectedBytes() {
        return 2 * requestedBytes;
    }

    /** Sends the batch on the loop. An {@link Error} is rethrown, so that the loop sees it. */
    @Override
    public void run() {
        try {
            seal();
            BatchWriter written = Objects.requireNonNull(writer);
            call = new BatchCall(written.close(sealed.length, bytes), written.pooled());
            writer = null;
            messages.submit(call);
        } catch (Error e) {
            fail(e);
            throw e;
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** No other message can be added from now on. */
    private void seal() {
        while (last.get() != SEALED) {
            OneWayMessage latest = Objects.requireNonNull(last.get());
            // Allocated first, so that no message is lost if there is no memory.
            OneWayMessage[] all = new OneWayMessage[latest.count];
            if (last.compareAndSet(latest, SEALED)) {
                for (OneWayMessage cast = latest; cast != null; cast = cast.unlink()) {
                    all[cast.count - 1] = cast;
                }
                sealed = all;
                bytes = latest.bytes;
            }
        }
    }

    @Override
    protected void stop() {
        seal();
        BatchCall stopped = call == null ? new BatchCall(EMPTY, null) : call;
        stopped.fail(MessagingFailure.STOPPED, "this node is not running");
    }

    private void fail(Throwable failure) {
        // One shared instance, to avoid an allocation per message.
        CompletionException wrapped = new CompletionException(failure);
        completeAll(cast -> cast.completeExceptionally(wrapped));
    }

    /** Completes the futures: on the waiting thread if there is only one message, else in chunks off the loop. */
    private void completeAll(Consumer<OneWayMessage> completion) {
        if (isDone()) {
            return;
        }
        seal();
        BatchWriter unsent = writer;
        writer = null;
        if (unsent != null) {
            unsent.release();
        }
        while (first < sealed.length) {
            // Advanced only now, so that the remaining messages are still found if the hand-off ran out of memory.
            first += completeChunk(sealed, first, completion);
        }
        call = null;
        end();
    }

    private void end() {
        sealed = NONE;
        markDone();
    }

    /** Completes the next messages, and returns their number. */
    private int completeChunk(OneWayMessage[] all, int from, Consumer<OneWayMessage> completion) {
        int length = Math.min(all.length - from, CompletionBatcher.BATCH);
        IntConsumer completions = index -> {
            if (index == 0) {
                // Released first, so that the senders of these messages may send the next ones at once.
                release(all, from, length);
            }
            completion.accept(all[from + index]);
        };
        Runnable alone = () -> completions.accept(0);
        if (length > 1) {
            completeOffLoop(
                    length, completions, Arrays.stream(all, from, from + length).anyMatch(OneWayMessage::isNested));
        } else if (all.length > 1 || !all[from].tryHandOff(alone)) {
            completeOffLoop(all[from], alone);
        }
        return length;
    }

    private void release(OneWayMessage[] all, int from, int length) {
        int size = 0;
        for (int i = from; i < from + length; i++) {
            size += all[i].size;
        }
        limit.release(length, size);
    }

    /** The batch as one call of the messaging protocol. */
    final class BatchCall extends ApplicationCall {

        BatchCall(ByteBuffer payload, @Nullable PooledBuffer pooled) {
            super(to, address, payload, pooled, sealed.length, timeoutMillis);
        }

        @Override
        void complete(ByteBuffer reply) {
            long nanos = System.nanoTime() - startNanos;
            completeAll(cast -> {
                messages.recordResult(false, null, nanos);
                cast.complete(null);
            });
        }

        @Override
        void fail(ExchangeOutput.CallFailed failed) {
            long nanos = System.nanoTime() - startNanos;
            MessagingException failure = exception(failed);
            CompletionException wrapped = new CompletionException(failure);
            completeAll(cast -> {
                messages.recordResult(false, failed.failure(), nanos);
                messages.report(this, failure);
                cast.completeExceptionally(wrapped);
            });
        }

        /** Splits the batch into single messages. On the loop. */
        void split(ByteBuffer run) {
            while (first < sealed.length) {
                ByteBuffer payload = Objects.requireNonNull(Batch.next(run));
                // If there is no memory for this call, its message and all later ones fail with this batch.
                LoopCall<ByteBuffer> alone = messages.request(to, address, payload, timeoutMillis, sealed[first]);

                first++;
                requests.begin(alone);
            }
            end();
        }
    }
}
