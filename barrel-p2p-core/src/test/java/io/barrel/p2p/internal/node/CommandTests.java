package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.MapCommand;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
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

    private final List<Object> outputs = new ArrayList<>();
    private final NodeMachine machine =
            TestNodes.node(1, () -> 1_700_000_000_000L, new SplittableRandom(1), outputs::add);

    @SuppressWarnings("ReferenceEquality") // compared by identity
    private CommandResult execute(StateCommand command) {
        outputs.clear();
        machine.handle(new NodeInput.Execute(command), 1);
        return outputs.stream()
                .filter(StateOutput.CommandCompleted.class::isInstance)
                .map(StateOutput.CommandCompleted.class::cast)
                .filter(completed -> completed.command() == command)
                .reduce((one, another) -> {
                    throw new AssertionError("answered twice");
                })
                .orElseThrow()
                .result();
    }

    @Test
    void appliedCommandIsDone() {
        assertThat(execute(new ServiceCommand.Offer("prices", Map.of()))).isEqualTo(CommandResult.DONE);
        assertThat(execute(new ServiceCommand.Withdraw("prices"))).isEqualTo(CommandResult.DONE);
        assertThat(execute(new ServiceCommand.Withdraw("prices"))).isEqualTo(CommandResult.DONE);
        assertThat(execute(new MapCommand(TestNodes.MAP, KEY, KEY))).isEqualTo(CommandResult.DONE);
        assertThat(execute(new MapCommand(TestNodes.MAP, KEY, null))).isEqualTo(CommandResult.DONE);
    }

    @Test
    void commandThatExceedsABoundIsRefusedWithAReason() {
        ByteString large = ByteString.copyFrom(new byte[ReplicaEntry.MAX_VALUE + 1]);

        CommandResult result = execute(new MapCommand(TestNodes.MAP, KEY, large));

        assertThat(result.outcome()).isEqualTo(CommandResult.Outcome.REFUSED);
        assertThat(result.detail()).contains("at most " + ReplicaEntry.MAX_VALUE + " bytes");
    }

    @Test
    void commandForAnUnknownStateIsRefused() {
        assertThat(execute(new MapCommand("unknown", KEY, KEY)).outcome()).isEqualTo(CommandResult.Outcome.REFUSED);
    }

    @Test
    void writesOfSeveralCommandsAreBroadcastTogether() {
        List<StateCommand> several = List.of(
                new ServiceCommand.Offer("prices", Map.of()),
                new MapCommand(TestNodes.MAP, KEY, KEY),
                new ServiceCommand.Offer("orders", Map.of()),
                new ServiceCommand.Withdraw("prices"));
        machine.handle(new NodeInput.Execute(several, false), 1);

        assertThat(outputs)
                .filteredOn(StateOutput.CommandCompleted.class::isInstance)
                .extracting(output -> ((StateOutput.CommandCompleted) output).command())
                .isEqualTo(several);
        assertThat(machine.gossip().status().cachedMessages())
                .as("one of the services and one of the map")
                .isEqualTo(2);
        assertThat(execute(new ServiceCommand.Offer("prices", Map.of()))).isEqualTo(CommandResult.DONE);
        assertThat(machine.gossip().status().cachedMessages()).isEqualTo(3);
    }
}
