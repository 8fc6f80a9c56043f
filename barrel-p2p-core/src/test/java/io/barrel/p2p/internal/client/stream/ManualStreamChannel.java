package io.barrel.p2p.internal.client.stream;

import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A stream on which nothing happens by itself. */
public final class ManualStreamChannel implements StreamChannel {

    final List<CompletableFuture<List<ByteBuffer>>> reads = new CopyOnWriteArrayList<>();
    int unread;
    final List<ByteBuffer> returned = new ArrayList<>();
    public final List<CompletableFuture<Void>> writes = new ArrayList<>();
    public final List<String> ends = new ArrayList<>();
    public final ByteArrayOutputStream content = new ByteArrayOutputStream();

    private static <T> CompletableFuture<T> add(List<CompletableFuture<T>> calls) {
        CompletableFuture<T> call = new CompletableFuture<>();
        calls.add(call);
        return call;
    }

    /** There is capacity for all that was written, and for what is written because of that. */
    public void takeAll() {
        for (int i = 0; i < writes.size(); i++) {
            writes.get(i).complete(null);
        }
    }

    @Override
    public void onAccepted(int window) {}

    @Override
    public CompletableFuture<Void> write(ByteBuffer part) {
        byte[] bytes = new byte[part.remaining()];
        part.duplicate().get(bytes);
        content.writeBytes(bytes);
        return add(writes);
    }

    @Override
    public CompletableFuture<List<ByteBuffer>> read() {
        return add(reads);
    }

    @Override
    public void release(ByteBuffer buffer) {
        returned.add(buffer);
    }

    @Override
    public CompletableFuture<Void> finish() {
        ends.add("finish after " + content.size());
        return new CompletableFuture<>();
    }

    @Override
    public void reset(int code) {
        ends.add("reset " + code);
    }

    @Override
    public void close() {
        ends.add("close");
    }

    @Override
    public long written() {
        return 0;
    }

    @Override
    public long confirmed() {
        return 0;
    }

    @Override
    public long arrived() {
        return 0;
    }

    @Override
    public int unread() {
        return unread;
    }
}
