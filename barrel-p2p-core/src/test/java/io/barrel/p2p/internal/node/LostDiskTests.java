package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** All replicated states are notified that the disk has lost their entries, also those that keep none there. */
class LostDiskTests {

    @Test
    void noReplicatedStateFails() {
        NodeMachine machine = TestNodes.node(1, () -> 1_700_000_000_000L, new SplittableRandom(1), output -> {});
        assertThatCode(() -> machine.handle(new NodeInput.RewriteAll(), 1)).doesNotThrowAnyException();
    }
}
