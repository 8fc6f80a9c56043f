package io.barrel.p2p.spring.boot.mistakes;

import io.barrel.p2p.file.FileTransfer;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamHandler;
import io.barrel.p2p.stream.Streams;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Has the code called that receives streams and files. Its failure is logged, and resets the stream. */
final class StreamScripts {

    private StreamScripts() {}

    static void streamHandler(Trial trial) {
        trial.atEnd(trial.node().streams().accept(trial.name, stream -> trial.call())::close);
        sendTwice(trial, () -> {
            try (PeerStream stream = open(trial)) {
                stream.input().readAllBytes();
            }
        });
    }

    static void streamSubscriber(Trial trial) {
        Semaphore subscribed = new Semaphore(0);
        StreamHandler handler = StreamHandler.asynchronous(stream -> {
            stream.received().subscribe(new Reader(trial, stream));
            subscribed.release();
        });
        trial.atEnd(trial.node().streams().accept(trial.name, handler)::close);
        sendTwice(trial, () -> {
            try (PeerStream stream = open(trial)) {
                // Otherwise the handler's call of subscribe would get the exception.
                subscribed.acquire();
                stream.output().write(1);
                stream.output().close();
                stream.input().readAllBytes();
            }
        });
    }

    static void fileHandler(Trial trial) {
        Path directory = trial.pair.directory.resolve(trial.name);
        FileTransfer ofHost = trial.pair.host.context.getBean(FileTransfer.class);
        FileTransfer ofPeer = trial.pair.peer.context.getBean(FileTransfer.class);
        trial.atEnd(ofHost.accept(trial.name, directory, 1, file -> trial.call())::close);
        AtomicInteger files = new AtomicInteger();
        sendTwice(
                trial,
                () -> ofPeer.send(
                        trial.pair.hostName,
                        trial.name,
                        "file" + files.incrementAndGet(),
                        () -> new ByteArrayInputStream(new byte[1])));
    }

    private static PeerStream open(Trial trial) {
        Streams streams = trial.pair.peer.node().streams();
        return streams.open(trial.pair.hostName, trial.name)
                .toCompletableFuture()
                .join();
    }

    private static void sendTwice(Trial trial, ThrowingCallable send) {
        CompletableFuture<?> first = Trial.inBackground(send);
        trial.awaitFirstCall();
        trial.proceed();
        trial.awaitOutcome(first, StreamException.class);
        trial.awaitReport("stream");
        trial.pair.awaitSuccess("the next stream", Trial.inBackground(send));
    }

    private record Reader(Trial trial, PeerStream stream) implements Flow.Subscriber<ByteBuffer> {

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(ByteBuffer content) {
            trial.call();
        }

        @Override
        public void onError(Throwable failure) {
            stream.close();
        }

        @Override
        public void onComplete() {
            stream.finish().thenRun(stream::close);
        }
    }
}
