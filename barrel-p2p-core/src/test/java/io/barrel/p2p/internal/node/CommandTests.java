package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.ProtocolOutput;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.MapCommand;
import io.barrel.p2p.internal.protocol.replica.PartOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.service.ServiceCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Every command from the application to a replicated state gets a result. */
class CommandTests {

    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    private final List<ProtocolOutput> outputs = new ArrayList<>();
    private final NodeMachine machine =
            TestNodes.node(1, () -> 1_700_000_000_000L, new SplittableRandom(1), outputs::add);

    private CommandResult answer(StateCommand command) {
        outputs.clear();
        machine.handle(new NodeInput.Execute(command), 1);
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
    void appliedCommandIsDone() {
        assertThat(answer(new ServiceCommand.Offer("prices", Map.of()))).isEqualTo(CommandResult.DONE);
        assertThat(answer(new ServiceCommand.Withdraw("prices"))).isEqualTo(CommandResult.DONE);
        assertThat(answer(new ServiceCommand.Withdraw("prices"))).isEqualTo(CommandResult.DONE);
        assertThat(answer(new MapCommand(TestNodes.MAP, KEY, KEY))).isEqualTo(CommandResult.DONE);
        assertThat(answer(new MapCommand(TestNodes.MAP, KEY, null))).isEqualTo(CommandResult.DONE);
    }

    @Test
    void whatExceedsABoundIsRefusedAndSaysWhy() {
        ByteString large = ByteString.copyFrom(new byte[ReplicaEntry.MAX_VALUE + 1]);

        CommandResult answer = answer(new MapCommand(TestNodes.MAP, KEY, large));

        assertThat(answer.outcome()).isEqualTo(CommandResult.Outcome.REFUSED);
        assertThat(answer.detail()).contains("at most " + ReplicaEntry.MAX_VALUE + " bytes");
    }

    @Test
    void commandForAnUnknownStateIsRefused() {
        assertThat(answer(new MapCommand("unknown", KEY, KEY)).outcome()).isEqualTo(CommandResult.Outcome.REFUSED);
    }

    @Test
    void whatIsWrittenForSeveralIsBroadcastTogether() {
        List<StateCommand> several = List.of(
                new ServiceCommand.Offer("prices", Map.of()),
                new MapCommand(TestNodes.MAP, KEY, KEY),
                new ServiceCommand.Offer("orders", Map.of()),
                new ServiceCommand.Withdraw("prices"));
        machine.handle(new NodeInput.Execute(several), 1);

        assertThat(outputs)
                .filteredOn(PartOutput.Answered.class::isInstance)
                .extracting(output -> ((PartOutput.Answered) output).command())
                .isEqualTo(several);
        assertThat(machine.gossip().status().cachedMessages())
                .as("one of the services and one of the map")
                .isEqualTo(2);
        assertThat(answer(new ServiceCommand.Offer("prices", Map.of()))).isEqualTo(CommandResult.DONE);
        assertThat(machine.gossip().status().cachedMessages()).isEqualTo(3);
    }
}
