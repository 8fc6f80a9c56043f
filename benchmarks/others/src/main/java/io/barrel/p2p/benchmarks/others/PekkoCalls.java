package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Side;
import io.barrel.p2p.benchmarks.Tally;
import io.barrel.p2p.benchmarks.Tally.Counts;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.pattern.Patterns;
import org.jspecify.annotations.Nullable;

/** A cluster of two. One actor of the called process answers, another one counts. */
final class PekkoCalls implements Calls {

    private static final Duration PATIENCE = Duration.ofSeconds(Side.PATIENCE_SECONDS);

    @Override
    public String listen(Path directory) {
        Place place = Place.first(directory);
        Tally tally = new Tally();
        ActorSystem system = Pekkos.start(place);
        system.actorOf(Props.create(Counting.class, () -> new Counting(tally)), "count");
        system.actorOf(Props.create(Answering.class, () -> new Answering(tally)), "answer");
        return Integer.toString(place.port());
    }

    @Override
    public Side call(Path directory, String contact) throws InterruptedException {
        ActorSystem system = Pekkos.start(Place.joining(contact, directory));
        String actors = Pekkos.address(Place.LOOPBACK + ":" + contact) + "/user/";
        return new Calling(system, find(system, actors + "count"), find(system, actors + "answer"));
    }

    private static ActorRef find(ActorSystem system, String path) throws InterruptedException {
        return Side.get(system.actorSelection(path).resolveOne(PATIENCE).toCompletableFuture());
    }

    private static final class Counting extends AbstractActor {

        private final Tally tally;

        Counting(Tally tally) {
            this.tally = tally;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(byte[].class, message -> tally.count(ByteBuffer.wrap(message)))
                    .build();
        }
    }

    private static final class Answering extends AbstractActor {

        private final Tally tally;

        Answering(Tally tally) {
            this.tally = tally;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(
                            byte[].class,
                            request -> getSender()
                                    .tell(tally.answer(ByteBuffer.wrap(request)).array(), getSelf()))
                    .build();
        }
    }

    private static final class Calling implements Caller {

        private final ActorSystem system;
        private final ActorRef count;
        private final ActorRef answer;
        private final Window window =
                new Window(() -> request(ByteBuffer.allocate(0)).thenApply(Counts::of));

        Calling(ActorSystem system, ActorRef count, ActorRef answer) {
            this.system = system;
            this.count = count;
            this.answer = answer;
        }

        @Override
        public CompletableFuture<ByteBuffer> request(ByteBuffer payload) {
            return Patterns.ask(answer, Caller.bytes(payload), PATIENCE)
                    .toCompletableFuture()
                    .thenApply(reply -> ByteBuffer.wrap((byte[]) reply));
        }

        @Override
        public void send(ByteBuffer payload, Consumer<@Nullable Throwable> done) {
            window.add(payload.remaining());
            count.tell(Caller.bytes(payload), ActorRef.noSender());
            window.awaitRoom(); // Artery drops messages when its queue is full
            done.accept(null);
        }

        @Override
        public Counts counts() {
            return window.awaitAll();
        }

        @Override
        public void close() {
            system.terminate();
        }
    }
}
