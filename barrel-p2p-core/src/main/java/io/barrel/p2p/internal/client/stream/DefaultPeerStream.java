package io.barrel.p2p.internal.client.stream;

import io.barrel.p2p.internal.protocol.stream.ChunkedWriter;
import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.internal.protocol.stream.StreamParameters;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.wire.NodeId;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** The implementation of {@link PeerStream} over a {@link StreamChannel}. */
final class DefaultPeerStream implements PeerStream {

    private final StreamChannel channel;
    private final StreamParameters parameters;
    private final Map<String, String> context;
    private final PeerInputStream input;
    private final PeerOutputStream output;
    private final StreamPublisher received;
    private final ChunkedWriter writes;

    DefaultPeerStream(StreamChannel channel, StreamParameters parameters, Map<String, String> context) {
        this.channel = channel;
        this.parameters = parameters;
        this.context = context;
        this.input = new PeerInputStream(channel);
        this.output = new PeerOutputStream(channel);
        this.received = new StreamPublisher(channel, this);
        this.writes = new ChunkedWriter(channel);
    }

    @Override
    public NodeId node() {
        return parameters.key().peer();
    }

    @Override
    public String tag() {
        return parameters.tag();
    }

    @Override
    public Map<String, String> context() {
        return context;
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public Flow.Publisher<ByteBuffer> received() {
        return received;
    }

    @Override
    public Flow.Subscriber<ByteBuffer> sender() {
        return new StreamSender(channel, writes::write);
    }

    @Override
    public CompletionStage<Void> write(ByteBuffer content) {
        return writes.write(content);
    }

    @Override
    public CompletionStage<Void> finish() {
        return writes.finish();
    }

    @Override
    public void reset(int code) {
        channel.reset(code);
    }

    @Override
    public void close() {
        channel.close();
    }

    @Override
    public long written() {
        return channel.written();
    }

    @Override
    public long confirmed() {
        return channel.confirmed();
    }

    @Override
    public long arrived() {
        return channel.arrived();
    }

    @Override
    public String toString() {
        return "stream " + parameters.tag() + " with " + node();
    }
}
