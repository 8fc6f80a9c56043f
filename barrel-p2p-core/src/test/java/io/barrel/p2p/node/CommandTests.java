package io.barrel.p2p.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.MapCommand;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.service.ServiceCommand;
import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Whatever the application says to a replicated part is answered. */
class CommandTests {

    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    private final List<ProtocolOutput> outputs = new ArrayList<>();
    private final NodeMachine machine =
            TestNodes.node(1, () -> 1_700_000_000_000L, new SplittableRandom(1), outputs::add);

    private Answer answer(Command command) {
        outputs.clear();
        machine.handle(new NodeInput.Told(command), 1);
        return outputs.stream()
                .filter(PartOutput.Answered.class::isInstance)
                .map(PartOutput.Answered.class::cast)
                .filter(answered -> answered.command() == command)
                .reduce((one, another) -> {
                    throw new AssertionError("answered twice");
                })
                .orElseThrow()
                .answer();
    }

    @Test
    void whatIsCarriedOutIsDone() {
        assertThat(answer(new ServiceCommand.Offer("prices", Map.of()))).isEqualTo(Answer.DONE);
        assertThat(answer(new ServiceCommand.Withdraw("prices"))).isEqualTo(Answer.DONE);
        assertThat(answer(new ServiceCommand.Withdraw("prices"))).isEqualTo(Answer.DONE);
        assertThat(answer(new MapCommand(TestNodes.MAP, KEY, KEY))).isEqualTo(Answer.DONE);
        assertThat(answer(new MapCommand(TestNodes.MAP, KEY, null))).isEqualTo(Answer.DONE);
    }

    @Test
    void whatExceedsABoundIsRefusedAndSaysWhy() {
        ByteString large = ByteString.copyFrom(new byte[ReplicaEntry.MAX_VALUE + 1]);

        Answer answer = answer(new MapCommand(TestNodes.MAP, KEY, large));

        assertThat(answer.outcome()).isEqualTo(Answer.Outcome.REFUSED);
        assertThat(answer.detail()).contains("at most " + ReplicaEntry.MAX_VALUE + " bytes");
    }

    @Test
    void whatIsForAPartThatTheNodeDoesNotHaveIsRefused() {
        assertThat(answer(new MapCommand("unknown", KEY, KEY)).outcome()).isEqualTo(Answer.Outcome.REFUSED);
    }

    @Test
    void whatIsWrittenForSeveralIsBroadcastTogether() {
        List<Command> several = List.of(
                new ServiceCommand.Offer("prices", Map.of()),
                new MapCommand(TestNodes.MAP, KEY, KEY),
                new ServiceCommand.Offer("orders", Map.of()),
                new ServiceCommand.Withdraw("prices"));
        machine.handle(new NodeInput.Told(several), 1);

        assertThat(outputs)
                .filteredOn(PartOutput.Answered.class::isInstance)
                .extracting(output -> ((PartOutput.Answered) output).command())
                .isEqualTo(several);
        assertThat(machine.gossip().status().cachedMessages())
                .as("one of the services and one of the map")
                .isEqualTo(2);
        assertThat(answer(new ServiceCommand.Offer("prices", Map.of()))).isEqualTo(Answer.DONE);
        assertThat(machine.gossip().status().cachedMessages()).isEqualTo(3);
    }
}
