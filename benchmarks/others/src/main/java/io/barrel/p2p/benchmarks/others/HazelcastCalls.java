package io.barrel.p2p.benchmarks.others;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.ExecutionCallback;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import com.hazelcast.topic.ITopic;
import io.barrel.p2p.benchmarks.Side;
import io.barrel.p2p.benchmarks.Tally;
import io.barrel.p2p.benchmarks.Tally.Counts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A cluster of two. A request is a task for the other member's executor; a one-way message goes through a topic. */
final class HazelcastCalls implements Calls {

    private static final String NAME = "tally";

    /** Of this process. */
    private static final Tally TALLY = new Tally();

    @Override
    public String listen(Path directory) {
        Place place = Place.first(directory);
        start(place)
                .<byte[]>getTopic(NAME)
                .addMessageListener(message -> TALLY.count(ByteBuffer.wrap(message.getMessageObject())));
        return Integer.toString(place.port());
    }

    @Override
    public Side call(Path directory, String contact) {
        HazelcastInstance instance = start(Place.joining(contact, directory));
        Cluster cluster = instance.getCluster();
        Await.until(() -> cluster.getMembers().size(), 2);
        Member called = cluster.getMembers().stream()
                .filter(member -> !member.localMember())
                .findFirst()
                .orElseThrow();
        return new Calling(instance, called);
    }

    private static HazelcastInstance start(Place place) {
        Config config = Hazelcasts.configuration(place);
        config.getSerializationConfig().addDataSerializableFactory(Question.FACTORY, type -> new Question(new byte[0]));
        return Hazelcast.newHazelcastInstance(config);
    }

    /** Answers with the tally of the process in which it runs. */
    private static final class Question implements Callable<byte[]>, IdentifiedDataSerializable {

        static final int FACTORY = 1;

        private byte[] payload;

        Question(byte[] payload) {
            this.payload = payload;
        }

        @Override
        public byte[] call() {
            return TALLY.answer(ByteBuffer.wrap(payload)).array();
        }

        @Override
        public int getFactoryId() {
            return FACTORY;
        }

        @Override
        public int getClassId() {
            return 1;
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            out.writeByteArray(payload);
        }

        @Override
        public void readData(ObjectDataInput in) throws IOException {
            payload = in.readByteArray();
        }
    }

    private static final class Calling implements Caller {

        private final HazelcastInstance instance;
        private final Member called;
        private final IExecutorService executor;
        private final ITopic<byte[]> topic;
        private final Window window = new Window(() -> received().thenApply(Counts::of));

        Calling(HazelcastInstance instance, Member called) {
            this.instance = instance;
            this.called = called;
            this.executor = instance.getExecutorService(NAME);
            this.topic = instance.getTopic(NAME);
        }

        /** Waits for the reply: a callback of Hazelcast's would take another thread. */
        @Override
        public CompletableFuture<ByteBuffer> request(ByteBuffer payload) {
            return CompletableFuture.completedFuture(ask(Caller.bytes(payload)));
        }

        private ByteBuffer ask(byte[] payload) {
            try {
                return ByteBuffer.wrap(
                        executor.submitToMember(new Question(payload), called).get(PATIENCE_SECONDS, TimeUnit.SECONDS));
            } catch (InterruptedException | ExecutionException | TimeoutException e) {
                throw new IllegalStateException("a request failed: " + e, e);
            }
        }

        private CompletableFuture<ByteBuffer> received() {
            CompletableFuture<ByteBuffer> reply = new CompletableFuture<>();
            executor.submitToMember(new Question(new byte[0]), called, new ExecutionCallback<byte[]>() {
                @Override
                public void onResponse(byte[] response) {
                    reply.complete(ByteBuffer.wrap(response));
                }

                @Override
                public void onFailure(Throwable failure) {
                    reply.completeExceptionally(failure);
                }
            });
            return reply;
        }

        @Override
        public void send(ByteBuffer payload, Consumer<@Nullable Throwable> done) {
            window.add(payload.remaining());
            topic.publish(Caller.bytes(payload));
            window.awaitRoom(); // topics have no limit of their own, and drop what is too much
            done.accept(null);
        }

        @Override
        public Counts counts() {
            return window.awaitAll();
        }

        @Override
        public void close() {
            instance.shutdown();
        }
    }
}
