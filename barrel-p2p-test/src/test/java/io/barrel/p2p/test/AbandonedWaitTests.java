package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Recurrence;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A caller that cancels or completes the future of a lifecycle operation ends only its own wait. */
class AbandonedWaitTests {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.inMemory(2);

    private final BarrelP2p node = cluster.node(0).p2p();
    private final BarrelP2p peer = cluster.node(1).p2p();

    enum Ending {
        CANCEL,
        TIME_OUT,
        COMPLETE;

        void end(CompletionStage<?> stage) {
            CompletableFuture<?> future = stage.toCompletableFuture();
            boolean wasPending = switch (this) {
                case CANCEL -> future.cancel(true);
                case TIME_OUT -> future.completeExceptionally(new TimeoutException());
                case COMPLETE -> future.complete(null);
            };
            assertThat(wasPending).isTrue();
        }
    }

    @BeforeEach
    void connect() {
        cluster.awaitConnected();
    }

    @ParameterizedTest
    @EnumSource
    void retirementHandsOver(Ending ending) {
        Candidacy successor = leadWithAJob();

        ending.end(node.retire());

        cluster.await(() -> successor.leadership().isPresent(), TIMEOUT);
    }

    @ParameterizedTest
    @EnumSource
    void retirementWithATimeoutHandsOver(Ending ending) {
        Candidacy successor = leadWithAJob();

        ending.end(node.retire(Duration.ofDays(1)));

        cluster.await(() -> successor.leadership().isPresent(), TIMEOUT);
    }

    @ParameterizedTest
    @EnumSource
    void resignationHandsOver(Ending ending) {
        Candidacy successor = leadWithAJob();

        ending.end(node.leaders().resign("boss", Duration.ofHours(1)));

        cluster.await(() -> successor.leadership().isPresent(), TIMEOUT);
    }

    @ParameterizedTest
    @EnumSource
    void nodeLeavesBehindItsBroadcastsAndJoinsAgain(Ending ending) {
        var unused = node.gossip().publish("news", new byte[1]);

        ending.end(node.leave());
        cluster.await(() -> peer.roster().count(MemberStatus.ALIVE) == 1, TIMEOUT);

        ending.end(node.membership().join(cluster.node(1).contact()));
        cluster.await(() -> peer.roster().count(MemberStatus.ALIVE) == 2, TIMEOUT);
    }

    /** With a job, a retirement has two steps. Returns the candidacy of the peer. */
    private Candidacy leadWithAJob() {
        node.schedules().schedule("report", Recurrence.fixedDelay(Duration.ofHours(1)), run -> {});
        Candidacy own = node.leaders().campaign("boss");
        cluster.await(() -> own.leadership().isPresent(), TIMEOUT);
        return peer.leaders().campaign("boss");
    }
}
