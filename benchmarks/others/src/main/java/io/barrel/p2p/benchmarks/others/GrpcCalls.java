package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Side;
import io.barrel.p2p.benchmarks.Tally;
import io.barrel.p2p.benchmarks.Tally.Counts;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request is a unary call; messages without a reply go through one call that streams. */
final class GrpcCalls implements Calls {

    private static final String SERVICE = "benchmarks.Tally";
    private static final MethodDescriptor<byte[], byte[]> ANSWER = method(MethodType.UNARY, "Answer");
    private static final MethodDescriptor<byte[], byte[]> COUNT = method(MethodType.CLIENT_STREAMING, "Count");

    private static MethodDescriptor<byte[], byte[]> method(MethodType type, String name) {
        return MethodDescriptor.newBuilder(new Bytes(), new Bytes())
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .build();
    }

    @Override
    public String listen(Path directory) throws Exception {
        Tally tally = new Tally();
        Keys keys = Keys.in(directory);
        Server server = NettyServerBuilder.forAddress(
                        Place.loopback(0),
                        TlsServerCredentials.newBuilder()
                                .keyManager(keys.own().getKeyManagers())
                                .trustManager(keys.trusted().getTrustManagers())
                                .clientAuth(ClientAuth.REQUIRE)
                                .build())
                .addService(ServerServiceDefinition.builder(SERVICE)
                        .addMethod(ANSWER, ServerCalls.asyncUnaryCall((request, reply) -> {
                            reply.onNext(tally.answer(ByteBuffer.wrap(request)).array());
                            reply.onCompleted();
                        }))
                        .addMethod(COUNT, ServerCalls.asyncClientStreamingCall(reply -> new Counting(tally, reply)))
                        .build())
                .build()
                .start();
        return Integer.toString(server.getPort());
    }

    @Override
    public Side call(Path directory, String contact) throws Exception {
        Keys keys = Keys.in(directory);
        return new Calling(NettyChannelBuilder.forAddress(
                        Place.loopback(Integer.parseInt(contact)),
                        TlsChannelCredentials.newBuilder()
                                .keyManager(keys.own().getKeyManagers())
                                .trustManager(keys.trusted().getTrustManagers())
                                .build())
                .overrideAuthority(Keys.NAME)
                .build());
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {

        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private record Counting(Tally tally, StreamObserver<byte[]> reply) implements StreamObserver<byte[]> {

        @Override
        public void onNext(byte[] message) {
            tally.count(ByteBuffer.wrap(message));
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {
            reply.onCompleted();
        }
    }

    private static final class Calling implements Caller {

        private final ManagedChannel channel;
        private final Window window = new Window(() -> CompletableFuture.completedFuture(Counts.of(ask(new byte[0]))));
        private final Sending sending = new Sending();

        Calling(ManagedChannel channel) {
            this.channel = channel;
            CallOptions options = CallOptions.DEFAULT.withOnReadyThreshold(Window.MOST_BYTES);
            ClientCalls.asyncClientStreamingCall(channel.newCall(COUNT, options), sending);
        }

        /** Waits for the reply: that is gRPC's fastest way. */
        @Override
        public CompletableFuture<ByteBuffer> request(ByteBuffer payload) {
            return CompletableFuture.completedFuture(ask(Caller.bytes(payload)));
        }

        private ByteBuffer ask(byte[] payload) {
            return ByteBuffer.wrap(ClientCalls.blockingUnaryCall(channel, ANSWER, CallOptions.DEFAULT, payload));
        }

        @Override
        public void send(ByteBuffer payload, Consumer<@Nullable Throwable> done) {
            window.add(payload.remaining());
            sending.send(Caller.bytes(payload));
            done.accept(null);
        }

        @Override
        public Counts counts() {
            return window.awaitAll();
        }

        @Override
        public void close() {
            channel.shutdownNow();
        }
    }

    /** The client's end of the call that streams: sends when gRPC has room. */
    private static final class Sending implements ClientResponseObserver<byte[], byte[]> {

        private @Nullable ClientCallStreamObserver<byte[]> stream;

        @Override
        public void beforeStart(ClientCallStreamObserver<byte[]> stream) {
            this.stream = stream;
            stream.setOnReadyHandler(this::wake);
        }

        void send(byte[] message) {
            ClientCallStreamObserver<byte[]> open = Objects.requireNonNull(stream, "the call was not started");
            if (!open.isReady()) {
                awaitReady(open);
            }
            open.onNext(message);
        }

        private synchronized void awaitReady(ClientCallStreamObserver<byte[]> open) {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Side.PATIENCE_SECONDS);
            while (!open.isReady()) {
                try {
                    TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
                } catch (InterruptedException e) {
                    throw new IllegalStateException("interrupted", e);
                }
                if (System.nanoTime() - end > 0) {
                    throw new IllegalStateException("the call takes no more messages");
                }
            }
        }

        private synchronized void wake() {
            notifyAll();
        }

        @Override
        public void onNext(byte[] reply) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
