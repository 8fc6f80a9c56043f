package io.barrel.p2p.internal.client.stream;

import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.stream.PeerStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes what a publisher has to a stream, one buffer after the other. For one publisher.
 *
 * <p>The publisher signals serially, and the threads that complete writes request more. They share two volatile fields.
 */
final class StreamSender implements Flow.Subscriber<ByteBuffer> {

    private final StreamChannel channel;
    private final Function<ByteBuffer, CompletionStage<Void>> write;
    private volatile Flow.@Nullable Subscription source;

    /** The last write. */
    private volatile CompletionStage<Void> written = CompletableFuture.completedFuture(null);

    StreamSender(StreamChannel channel, Function<ByteBuffer, CompletionStage<Void>> write) {
        this.channel = channel;
        this.write = write;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        if (source != null) {
            subscription.cancel();
            return;
        }
        source = subscription;
        subscription.request(1);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // its stage cancels the subscription
    public void onNext(ByteBuffer content) {
        CompletionStage<Void> last = write.apply(content);
        // Set before the next buffer is requested, which may come as soon as this write is complete.
        written = last;
        last.whenComplete((done, failure) -> {
            Flow.Subscription from = source;
            if (from == null) {
                return;
            }
            if (failure == null) {
                from.request(1);
            } else {
                from.cancel();
            }
        });
    }

    @Override
    public void onError(Throwable failure) {
        channel.reset(PeerStream.FAILED);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // PeerStream.finish reports the outcome
    public void onComplete() {
        // A publisher may end before its last buffer is written.
        written.thenRun(channel::finish);
    }
}
