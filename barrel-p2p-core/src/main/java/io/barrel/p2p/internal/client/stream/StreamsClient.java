package io.barrel.p2p.internal.client.stream;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.internal.protocol.stream.StreamKey;
import io.barrel.p2p.internal.protocol.stream.StreamOpenCodec;
import io.barrel.p2p.internal.protocol.stream.StreamOpenReply;
import io.barrel.p2p.internal.protocol.stream.StreamOpenRequest;
import io.barrel.p2p.internal.protocol.stream.StreamParameters;
import io.barrel.p2p.internal.protocol.stream.StreamState;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamConfig;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.stream.StreamHandler;
import io.barrel.p2p.stream.StreamOptions;
import io.barrel.p2p.stream.StreamStatus;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The streams of a node that may be started and stopped. A stream is opened with a message, which also links the nodes
 * if they are not linked; its bytes do not travel as messages. Any thread may call it, and its only state is an
 * atomic counter.
 */
public final class StreamsClient implements Streams {

    private final Supplier<Optional<? extends StreamPort>> running;
    private final Messaging messaging;
    private final StreamConfig config;
    private final NotRunning notRunning;
    private final StreamAcceptor acceptor;
    private final AtomicLong ids;

    /**
     * Opens streams through the node that currently runs.
     *
     * @param running the running node; empty while none runs
     * @param acceptor has the handlers
     * @param firstId greater than all that an earlier process of this node has used
     */
    public StreamsClient(
            Supplier<Optional<? extends StreamPort>> running,
            Messaging messaging,
            StreamConfig config,
            NotRunning notRunning,
            StreamAcceptor acceptor,
            long firstId) {
        this.running = running;
        this.messaging = messaging;
        this.config = config;
        this.notRunning = notRunning;
        this.acceptor = acceptor;
        this.ids = new AtomicLong(firstId);
    }

    @Override
    public Subscription accept(String tag, StreamHandler handler) {
        return acceptor.add(requireTag(tag), handler);
    }

    private static String requireTag(String tag) {
        int length = tag.getBytes(StandardCharsets.UTF_8).length;
        if (length == 0 || length > MAX_TAG) {
            throw new IllegalArgumentException(
                    "the tag of a stream has 1 to " + MAX_TAG + " bytes of UTF-8, this one has " + length);
        }
        return tag;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the callback only resets the stream
    public CompletionStage<PeerStream> open(NodeId to, String tag, StreamOptions options) {
        StreamParameters parameters = new StreamParameters(
                new StreamKey(to, ids.incrementAndGet(), true),
                requireTag(tag),
                0,
                options.idleTimeout().orElse(config.idleTimeout()).toMillis(),
                options.lifetime().map(Duration::toMillis).orElse(StreamParameters.NO_LIMIT));
        StreamPort node = running.get().orElse(null);
        if (node == null) {
            return CompletableFuture.failedFuture(failure(
                    StreamFailure.STOPPED, parameters, notRunning.message("open a stream " + tag + " to " + to)));
        }
        CompletableFuture<StreamChannel> begun = node.begin(parameters);
        CompletableFuture<PeerStream> opened = begun.thenCompose(channel -> requestOpen(channel, parameters, options));
        opened.whenComplete((stream, failure) -> {
            if (failure != null) {
                // Cancellation counts as a failure too.
                begun.thenAccept(channel -> channel.reset(0));
            }
        });
        return opened;
    }

    @Override
    public CompletionStage<List<StreamStatus>> all() {
        StreamPort node = running.get().orElse(null);
        return node == null ? CompletableFuture.completedFuture(List.of()) : node.streams();
    }

    private CompletionStage<PeerStream> requestOpen(
            StreamChannel channel, StreamParameters parameters, StreamOptions options) {
        StreamOpenRequest opening = new StreamOpenRequest(
                parameters.key().id(), StreamState.INITIAL_WINDOW, parameters.idleMillis(), parameters.tag());
        return messaging
                .request(
                        parameters.key().peer(),
                        StreamPort.ADDRESS,
                        StreamOpenCodec.encode(opening),
                        options.context(),
                        options.openTimeout())
                .handle((reply, failure) -> {
                    channel.onAccepted(parseReply(parameters, reply, failure).window());
                    return new DefaultPeerStream(channel, parameters, options.context());
                });
    }

    private static StreamOpenReply parseReply(
            StreamParameters parameters, @Nullable ByteBuffer reply, @Nullable Throwable failure) {
        if (reply == null) {
            throw new CompletionException(notOpened(parameters, failure));
        }
        StreamOpenReply decoded = StreamOpenCodec.decodeReply(reply);
        if (decoded.refusal() != null) {
            String detail = decoded.refusal() == StreamFailure.NO_HANDLER
                    ? "that node accepts no streams with this tag"
                    : "that node has too many streams, or is stopping: try again later, or elsewhere";
            throw new CompletionException(failure(decoded.refusal(), parameters, text(parameters, detail)));
        }
        return decoded;
    }

    private static StreamException notOpened(StreamParameters parameters, @Nullable Throwable thrown) {
        Throwable cause = thrown == null ? new IllegalStateException("no reply") : Futures.cause(thrown);
        StreamFailure kind = cause instanceof MessagingException message ? kind(message) : StreamFailure.REFUSED;
        String detail = kind == StreamFailure.UNSUPPORTED
                ? "that node runs a version without streams"
                : String.valueOf(cause.getMessage());
        StreamException failure = failure(kind, parameters, text(parameters, detail));
        failure.initCause(cause);
        return failure;
    }

    private static StreamFailure kind(MessagingException failure) {
        return switch (failure.failure()) {
            case UNKNOWN_NODE, UNREACHABLE -> StreamFailure.UNREACHABLE;
            case TIMEOUT -> StreamFailure.TIMEOUT;
            case NO_HANDLER -> StreamFailure.UNSUPPORTED;
            case OVERLOADED -> StreamFailure.OVERLOADED;
            case STOPPED -> StreamFailure.STOPPED;
            case REJECTED, REMOTE_ERROR, TOO_LARGE -> StreamFailure.REFUSED;
        };
    }

    private static String text(StreamParameters parameters, String detail) {
        return "The stream " + parameters.tag() + " to " + parameters.key().peer() + " was not opened: " + detail;
    }

    private static StreamException failure(StreamFailure kind, StreamParameters parameters, String text) {
        return new StreamException(kind, parameters.key().peer(), parameters.tag(), 0, 0, text);
    }
}
