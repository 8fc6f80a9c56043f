package io.barrel.p2p.stream;

import io.barrel.p2p.wire.NodeId;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** The implementation of {@link PeerStream} over a {@link StreamLine}. */
final class OpenedStream implements PeerStream {

    private final StreamLine line;
    private final StreamTerms terms;
    private final Map<String, String> context;
    private final StreamInput input;
    private final StreamOutput output;
    private final StreamPublisher received;
    private final LongWrites writes;

    OpenedStream(StreamLine line, StreamTerms terms, Map<String, String> context) {
        this.line = line;
        this.terms = terms;
        this.context = context;
        this.input = new StreamInput(line);
        this.output = new StreamOutput(line);
        this.received = new StreamPublisher(line);
        this.writes = new LongWrites(line);
    }

    @Override
    public NodeId node() {
        return terms.key().peer();
    }

    @Override
    public String tag() {
        return terms.tag();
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
        return new StreamSender(line, writes::write);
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
        line.reset(code);
    }

    @Override
    public void close() {
        line.close();
    }

    @Override
    public long written() {
        return line.written();
    }

    @Override
    public long confirmed() {
        return line.confirmed();
    }

    @Override
    public long arrived() {
        return line.arrived();
    }

    @Override
    public String toString() {
        return "stream " + terms.tag() + " with " + node();
    }
}
