package io.barrel.p2p.internal.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingWritesTests {

    @Test
    void writeThatIsAlreadyAppliedSupersedesEarlierOnesAndARejectedOneDoesNot() {
        PendingWrites<String, String> pending = new PendingWrites<>();
        assertThat(pending.add("map", "k", "first", new CompletableFuture<>())).isNotDone();

        var rejected = CompletableFuture.failedFuture(new IllegalStateException());
        assertThat(pending.add("map", "k", "second", rejected)).isCompletedExceptionally();
        assertThat(pending.get("map", "k")).isEqualTo(new PendingWrites.Write<>(1, "first"));

        var applied = CompletableFuture.completedFuture(true);
        assertThat(pending.add("map", "k", "third", applied)).isCompleted();
        assertThat(pending.get("map", "k")).isNull();
    }
}
