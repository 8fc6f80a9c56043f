package io.barrel.p2p.internal.client.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;

class StreamPublisherTests {

    private final ManualStreamChannel channel = new ManualStreamChannel();
    private final List<String> signals = new ArrayList<>();

    /** Notes its signals, and fails at the second buffer. */
    private final class RecordingSubscriber implements Flow.Subscriber<ByteBuffer> {

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(10);
            channel.reads.forEach(read -> read.complete(List.of(ByteBuffer.allocate(1))));
            signals.add("subscribed");
        }

        @Override
        public void onNext(ByteBuffer content) {
            signals.add("next " + content.remaining());
            if (content.remaining() > 1) {
                throw new IllegalStateException("a defect");
            }
        }

        @Override
        public void onError(Throwable failure) {
            signals.add("failed");
        }

        @Override
        public void onComplete() {
            signals.add("complete");
        }
    }

    @Test
    void subscriberHasItsSubscriptionBeforeAnythingElse() {
        new StreamPublisher(channel, "stream").subscribe(new RecordingSubscriber());
        channel.reads.get(0).complete(List.of(ByteBuffer.allocate(1)));

        assertThat(signals).containsExactly("subscribed", "next 1");
    }

    @Test
    void failureOfASubscriberResetsTheStream() {
        new StreamPublisher(channel, "stream").subscribe(new RecordingSubscriber());
        channel.reads.get(0).complete(List.of(ByteBuffer.allocate(2), ByteBuffer.allocate(1)));

        assertThat(signals).containsExactly("subscribed", "next 2");
        assertThat(channel.ends).containsExactly("reset 1");
    }
}
