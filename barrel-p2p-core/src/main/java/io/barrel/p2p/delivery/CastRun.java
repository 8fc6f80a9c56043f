package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.Completions;
import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.LoopTask;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.messaging.ExchangeOutput;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.Run;
import io.barrel.p2p.messaging.RunWriter;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PooledBuffer;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A batch of small one-way messages to one address. Threads append to it until the loop seals and sends it. */
final class CastRun extends LoopTask {

    /** Sentinel in place of the last message once the batch is sealed. */
    private static final Cast TAKEN = new Cast(null, 0, 0);

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final ApplicationMessages messages;
    private final Requests requests;
    private final Limit limit;
    private final NodeId to;
    private final String address;
    private final long timeoutMillis;
    private final AtomicReference<Cast> last;
    private final long startNanos = System.nanoTime();

    /** Holds the payloads until the batch is sealed. */
    private volatile @Nullable RunWriter writer;

    /**
     * The capacity requested before the batch was sealed, in bytes; 0 if it has one message. Guarded by this, which the
     * loop never locks.
     */
    private int wanted;

    /** The first message, from sealing until the futures are completed. */
    private @Nullable Cast first;

    private int count;
    private int bytes;

    /** From when it is sent until it has ended. */
    private @Nullable Together call;

    /** A batch with its first message. */
    CastRun(
            ApplicationMessages messages,
            Requests requests,
            Limit limit,
            NodeId to,
            String address,
            long timeoutMillis,
            Cast first,
            RunWriter writer) {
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

    boolean isFor(NodeId node, String itsAddress, long millis) {
        return address.equals(itsAddress) && to.equals(node) && timeoutMillis == millis;
    }

    /**
     * Adds a copy of a message. Any thread.
     *
     * @param size its charge against the limits, in bytes
     * @return null if the batch is full or sealed
     */
    synchronized @Nullable Cast add(ByteBuffer payload, int size) {
        RunWriter open = writer;
        Cast before = Objects.requireNonNull(last.get());
        if (open == null || before == TAKEN) {
            return null;
        }
        int length = payload.remaining();
        wanted = before.bytes + length + before.count * Short.BYTES;
        if (!open.write(before.count, before.bytes, payload, length)) {
            return null;
        }
        Cast cast = new Cast(before, length, size);
        return last.compareAndSet(before, cast) ? cast : null;
    }

    /**
     * How many bytes are likely to follow the first message of the next batch: none if this one had only one. Any
     * thread.
     */
    synchronized int expected() {
        return 2 * wanted;
    }

    /** Sends the batch on the loop. An {@link Error} is rethrown, so that the loop sees it. */
    @Override
    public void run() {
        try {
            close();
            RunWriter written = Objects.requireNonNull(writer);
            call = new Together(written.close(count, bytes), written.pooled());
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
    private void close() {
        Cast latest = last.getAndSet(TAKEN);
        if (latest != TAKEN) {
            count = latest.count;
            bytes = latest.bytes;
            first = latest.first();
        }
    }

    @Override
    protected void stop() {
        close();
        Together stopped = call == null ? new Together(NOTHING, null) : call;
        stopped.fail(MessagingFailure.STOPPED, "this node does not run");
    }

    private void fail(Throwable failure) {
        // One shared instance, to avoid an allocation per message.
        CompletionException shown = new CompletionException(failure);
        settle(cast -> cast.completeExceptionally(shown));
    }

    /** Completes the futures: on the waiting thread if there is only one message, else in chunks off the loop. */
    private void settle(Consumer<Cast> completion) {
        if (isEnded()) {
            return;
        }
        RunWriter unsent = writer;
        writer = null;
        if (unsent != null) {
            unsent.release();
        }
        boolean alone = count == 1;
        for (Cast from = first; from != null; from = first) {
            Cast begin = from;
            int some = Math.min(count, Completions.BATCH);
            Cast next = from;
            for (int i = 0; i < some && next != null; i++) {
                next = next.next();
            }
            Runnable completions = () -> settle(begin, some, completion);
            if (!alone || !from.hand(completions)) {
                complete(completions, some);
            }
            // Only now, so that those left are found if there was no memory for this.
            first = next;
            count -= some;
        }
        call = null;
        end();
    }

    private void settle(Cast from, int some, Consumer<Cast> completion) {
        int size = 0;
        Cast counted = from;
        for (int i = 0; i < some && counted != null; i++) {
            size += counted.size;
            counted = counted.next();
        }
        // First, so that their senders may send the next ones at once.
        limit.giveBack(some, size);
        Cast cast = from;
        for (int i = 0; i < some && cast != null; i++) {
            Cast next = cast.leave();
            completion.accept(cast);
            cast = next;
        }
    }

    /** The batch as one call of the messaging protocol. */
    final class Together extends ApplicationCall {

        Together(ByteBuffer payload, @Nullable PooledBuffer pooled) {
            super(to, address, payload, pooled, count, timeoutMillis);
        }

        @Override
        void complete(ByteBuffer reply) {
            long nanos = System.nanoTime() - startNanos;
            settle(cast -> {
                messages.count(false, null, nanos);
                cast.complete(null);
            });
        }

        @Override
        void fail(ExchangeOutput.CallFailed failed) {
            long nanos = System.nanoTime() - startNanos;
            CompletionException shown = new CompletionException(exception(failed));
            settle(cast -> {
                messages.count(false, failed.failure(), nanos);
                cast.completeExceptionally(shown);
            });
        }

        /** Splits the batch into single messages. On the loop. */
        void divide(ByteBuffer run) {
            for (Cast cast = first; cast != null; cast = first) {
                ByteBuffer payload = Objects.requireNonNull(Run.next(run));
                // If there is no memory for it, it fails with this batch, and so do those after it.
                Request<ByteBuffer> alone = messages.request(to, address, payload, timeoutMillis, cast);
                first = cast.leave();
                count--;
                requests.begin(alone);
            }
            end();
        }
    }
}
