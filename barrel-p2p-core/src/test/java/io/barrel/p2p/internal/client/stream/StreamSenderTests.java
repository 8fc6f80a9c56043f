package io.barrel.p2p.internal.client.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StreamSenderTests {

    @Test
    void streamEndsAfterTheLastBufferOfAPublisherThatDoesNotWaitForIt() {
        ManualStreamChannel channel = new ManualStreamChannel();
        CompletableFuture<Void> written = new CompletableFuture<>();
        StreamSender sender = new StreamSender(channel, content -> written);

        sender.onNext(ByteBuffer.allocate(1));
        sender.onComplete();
        assertThat(channel.ends).isEmpty();
        written.complete(null);

        assertThat(channel.ends).containsExactly("finish after 0");
    }
}
