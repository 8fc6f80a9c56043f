package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Side;
import io.barrel.p2p.benchmarks.Tally;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.blocks.MessageDispatcher;
import org.jgroups.blocks.RequestHandler;
import org.jgroups.blocks.RequestOptions;
import org.jgroups.blocks.Response;
import org.jspecify.annotations.Nullable;

/** A cluster of two; messages go through a {@link MessageDispatcher}. */
final class JGroupsCalls implements Calls {

    private static final String CLUSTER = "benchmarks";

    @Override
    public String listen(Path directory) throws Exception {
        Place place = Place.first(directory);
        JChannel channel = JGroups.channel(place);
        new MessageDispatcher(channel, new Called()).asyncDispatching(true);
        channel.connect(CLUSTER);
        return Integer.toString(place.port());
    }

    @Override
    public Side call(Path directory, String contact) throws Exception {
        JChannel channel = JGroups.channel(Place.joining(contact, directory));
        MessageDispatcher dispatcher = new MessageDispatcher(channel);
        channel.connect(CLUSTER);
        // One that does not find the other in time founds a cluster of its own, and both merge later.
        Await.until(() -> channel.getView().size(), 2);
        Address called = channel.getView().getMembers().stream()
                .filter(member -> !member.equals(channel.getAddress()))
                .findFirst()
                .orElseThrow();
        return new Calling(dispatcher, called);
    }

    private static final class Called implements RequestHandler {

        private final Tally tally = new Tally();

        @Override
        public Object handle(Message message) {
            throw new UnsupportedOperationException("the dispatcher asks for replies through the other method");
        }

        @Override
        public void handle(Message message, @Nullable Response response) {
            ByteBuffer payload = ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength());
            if (response == null) {
                tally.count(payload);
            } else {
                response.send(tally.answer(payload), false);
            }
        }
    }

    private static final class Calling implements Caller {

        private final MessageDispatcher dispatcher;
        private final Address called;
        private final Window window =
                new Window(() -> request(ByteBuffer.allocate(0)).thenApply(Tally.Counts::of));

        Calling(MessageDispatcher dispatcher, Address called) {
            this.dispatcher = dispatcher;
            this.called = called;
        }

        @Override
        public CompletableFuture<ByteBuffer> request(ByteBuffer payload) {
            try {
                return dispatcher
                        .<byte[]>sendMessageWithFuture(message(payload), RequestOptions.SYNC())
                        .thenApply(ByteBuffer::wrap);
            } catch (Exception e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        /** Its flow control limits bytes, and the window messages: without that, small ones are ten times slower. */
        @Override
        public void send(ByteBuffer payload, Consumer<@Nullable Throwable> done) {
            try {
                window.add(0);
                dispatcher.sendMessage(message(payload), RequestOptions.ASYNC());
                window.awaitRoom();
                done.accept(null);
            } catch (Exception e) {
                done.accept(e);
            }
        }

        private Message message(ByteBuffer payload) {
            return new BytesMessage(called, Caller.bytes(payload));
        }

        @Override
        public void close() {
            dispatcher.getChannel().close();
        }
    }
}
