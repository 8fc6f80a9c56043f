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

/** Small messages without a reply to one address. Threads add to them until the loop takes them, and then they go together. */
final class CastRun extends LoopTask {

    /** In place of the last message when the loop has taken them. */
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

    /** Has the payloads, until the loop takes them. */
    private volatile @Nullable RunWriter writer;

    /** The room that was wanted before the loop took them, in bytes; 0 if only one came. Guarded by this, which the loop never locks. */
    private int wanted;

    /** The first message, from when the loop has taken them until their futures are completed. */
    private @Nullable Cast first;

    private int count;
    private int bytes;

    /** From when it is sent until it has ended. */
    private @Nullable Together call;

    /** A run with its first message. */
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
     * @param size what it takes of the limits, in bytes
     * @return null if there is no room for it, or the loop has taken the others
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

    /** How many bytes are likely to follow the first message of the next run: none if only one came for this one. Any thread. */
    synchronized int expected() {
        return 2 * wanted;
    }

    /** Sends the messages. On the loop, which must know of an {@link Error}. */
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
        // The same for all: this takes no memory for each.
        CompletionException shown = new CompletionException(failure);
        settle(cast -> cast.completeExceptionally(shown));
    }

    /** Completes the futures: by the thread that waits if there is only one message, else a few on each of other threads. */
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

    /** The messages as the exchange has them. */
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

        /** They must be sent one by one. On the loop. */
        void divide(ByteBuffer run) {
            for (Cast cast = first; cast != null; cast = first) {
                ByteBuffer payload = Objects.requireNonNull(Run.next(run));
                // If there is no memory for it, it fails with this run, and so do those after it.
                Request<ByteBuffer> alone = messages.request(to, address, payload, timeoutMillis, cast);
                first = cast.leave();
                count--;
                requests.begin(alone);
            }
            end();
        }
    }
}
