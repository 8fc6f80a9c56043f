package io.barrel.p2p;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/** Collects what a publisher has, one buffer at a time. */
record CollectingSubscriber(
        List<ByteBuffer> taken, CompletableFuture<Void> ended, CompletableFuture<Flow.Subscription> source)
        implements Flow.Subscriber<ByteBuffer> {

    CollectingSubscriber(List<ByteBuffer> taken, CompletableFuture<Void> ended) {
        this(taken, ended, new CompletableFuture<>());
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        source.complete(subscription);
        subscription.request(1);
    }

    @Override
    public void onNext(ByteBuffer item) {
        taken.add(item);
        source.join().request(1);
    }

    @Override
    public void onError(Throwable failure) {
        ended.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        ended.complete(null);
    }
}
