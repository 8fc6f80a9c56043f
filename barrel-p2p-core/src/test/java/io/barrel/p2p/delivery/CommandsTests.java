package io.barrel.p2p.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.ClaimCommand;
import io.barrel.p2p.loop.Completions;
import io.barrel.p2p.loop.HeldExecutor;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.MapCommand;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.service.ServiceCommand;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.transport.ManualLoop;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommandsTests {

    private static final int MANY = 10 * Commands.TURN;

    private static final int VALUE = 64 << 10;

    private final ManualLoop loop = new ManualLoop();
    private final Memory memory = new Memory(16 << 20);
    private final HeldExecutor threads = new HeldExecutor();
    private final List<Command> told = new ArrayList<>();
    private final List<Integer> inputs = new ArrayList<>();
    private final Requests requests = new Requests(loop, new Completions(threads, loop));
    private final Commands commands = new Commands(NodeId.of("a@test"), loop, requests, this::handle, memory);

    /** How long the machine takes for an input, in milliseconds. */
    private long slowness;

    private void handle(NodeInput input) {
        List<Command> next = ((NodeInput.Told) input).commands();
        told.addAll(next);
        inputs.add(next.size());
        loop.pass(slowness);
        next.forEach(command -> commands.answered(new PartOutput.Answered(command, Answer.DONE)));
    }

    private List<Command> many() {
        return IntStream.range(0, MANY)
                .<Command>mapToObj(i -> new ServiceCommand.Withdraw("service-" + i))
                .toList();
    }

    private List<CompletableFuture<Answer>> tell(List<Command> all) {
        return all.stream().map(commands::tell).toList();
    }

    @Test
    void manyAtOnceLeaveOthersTheirTurnAndAreAnsweredInOrder() {
        List<Command> all = many();
        List<CompletableFuture<Answer>> answers = tell(all);
        List<Integer> before = new ArrayList<>();
        loop.execute(() -> before.add(told.size()));
        loop.advance(0);
        threads.runAll();

        assertThat(before).containsExactly(Commands.TURN);
        assertThat(told).isEqualTo(all);
        assertThat(inputs).hasSize(Commands.TURN + 9).endsWith(Commands.TURN);
        assertThat(answers).allSatisfy(answer -> assertThat(answer).isCompletedWithValue(Answer.DONE));
    }

    @Test
    void portionsAreSmallerWhileTheyTakeLong() {
        slowness = 2;
        tell(many());
        loop.advance(1_000);
        assertThat(inputs).containsSequence(16, 8, 4, 4);

        inputs.clear();
        slowness = 0;
        tell(many());
        loop.advance(0);
        assertThat(inputs).containsSequence(4, 5, 6).contains(Commands.TURN);
    }

    @Test
    void otherTasksDoNotWaitForAllOfManySlowOnes() {
        slowness = 2;
        tell(many());
        List<Integer> before = new ArrayList<>();
        requests.post(() -> before.add(told.size()));

        loop.advance(10_000);

        assertThat(before).containsExactly(Commands.TURN);
        assertThat(told).hasSize(MANY);
    }

    @Test
    void fewAreCarriedOutAtOnceInEachTurn() {
        for (int turn = 0; turn < 3; turn++) {
            List<CompletableFuture<Answer>> answers = tell(many().subList(0, Commands.TURN));
            loop.advance(0);
            threads.runAll();
            assertThat(answers).allMatch(CompletableFuture::isDone);
        }
        assertThat(inputs).hasSize(3 * Commands.TURN).containsOnly(1);
    }

    /** Otherwise a job whose end is refused would count as running until the node stops. */
    @Test
    void whatNobodyRepeatsIsTakenHoweverManyOthersAreUnderWay() {
        for (int i = 0; i < Commands.MOST; i++) {
            assertThat(commands.tell(new ServiceCommand.Withdraw("service"))).isNotDone();
        }
        assertThat(commands.tell(new ServiceCommand.Withdraw("service"))).isCompletedExceptionally();
        CompletableFuture<Answer> end = commands.tell(new ClaimCommand.Quit("group"));

        loop.advance(0);
        threads.runAll();
        assertThat(end).isCompletedWithValue(Answer.DONE);
    }

    private CompletableFuture<Answer> put(int key) {
        return commands.tell(
                new MapCommand("prices", ByteString.copyFromUtf8("key-" + key), ByteString.copyFrom(new byte[VALUE])));
    }

    @Test
    void whatWaitsTakesAQuarterOfTheMemoryAndTheRefusalNamesTheProperty() {
        List<CompletableFuture<Answer>> answers =
                IntStream.range(0, 100).mapToObj(this::put).toList();

        assertThat(answers.stream().filter(CompletableFuture::isDone))
                .hasSize(100 - (4 << 20) / (VALUE + Memory.OBJECTS))
                .allSatisfy(answer -> assertThat(answer)
                        .failsWithin(Duration.ZERO)
                        .withThrowableThat()
                        .withMessageContaining("the 4 MiB for changes of maps and reminders are taken already")
                        .withMessageContaining("memory.heap-percent"));
        assertThat(commands.tell(new ServiceCommand.Withdraw("prices")))
                .as("brings nothing")
                .isNotDone();

        loop.advance(0);
        threads.runAll();
        assertThat(memory.sent().used()).isZero();
        assertThat(memory.changes().used()).isZero();
        assertThat(put(0)).isNotDone();
    }

    @Test
    void allAreCarriedOutBeforeTheNodeLeaves() {
        List<CompletableFuture<Answer>> answers = tell(many());
        List<Integer> before = new ArrayList<>();
        loop.execute(() -> {
            commands.finish();
            before.add(told.size());
        });
        loop.advance(0);
        threads.runAll();
        assertThat(before).containsExactly(MANY);
        assertThat(answers).allMatch(CompletableFuture::isDone);
    }
}
