package io.barrel.p2p.internal.client.leader;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.RacingNode;
import io.barrel.p2p.internal.client.Undeclared;
import io.barrel.p2p.internal.client.schedule.NoLeases;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.LeaderEvents;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The notifications of leadership listeners across starts and stops of their node. */
class LeaderElectionClientTests {

    private final Claims claims = new Claims(() -> Optional.empty());
    private final LeaderElectionClient leaders = new LeaderElectionClient(claims, NoLeases.of(claims));
    private final List<Boolean> notified = new ArrayList<>();

    private void listen() {
        leaders.campaign("rollup").listen((@Nullable Leadership leadership) -> notified.add(leadership != null));
    }

    private void start() {
        claims.runEachOn(kind -> Runnable::run);
        leaders.onStarted();
    }

    private void lead(long term) {
        Fence fence = new Fence(term, NodeId.of("a@test"));
        claims.onNotice(new SeatNotice.Granted(LeaderEvents.NAMES.group("rollup"), 0, fence));
    }

    /** As a bean does that listens from its constructor. */
    @Test
    void listenerAddedBeforeTheStartIsNotified() {
        listen();
        assertThat(notified).isEmpty();
        start();
        lead(1);
        assertThat(notified).containsExactly(false, true);
    }

    @Test
    void notificationDroppedAtTheStopIsDeliveredAfterTheNextStart() {
        start();
        listen();
        List<Runnable> dropped = new ArrayList<>();
        claims.runEachOn(kind -> dropped::add);
        lead(1);
        assertThat(dropped).hasSize(1);
        start();
        assertThat(notified).containsExactly(false, true);
    }

    @Test
    void listenerAddedWhileStoppedIsNotifiedAfterTheNextStart() {
        claims.runEachOn(kind -> task -> {
            throw new RejectedExecutionException("the node has stopped");
        });
        listen();
        start();
        assertThat(notified).containsExactly(false);
    }

    @Test
    void candidacyThatIsClosedWhileTheNodeStartsIsWithdrawn() {
        RacingNode node = new RacingNode();
        Claims starting = new Claims(node::ifRunning);
        Candidacy candidacy = new LeaderElectionClient(starting, NoLeases.of(starting)).campaign("rollup");

        node.race(ClaimCommand.Enter.class, starting::onStarted, candidacy::close);

        assertThat(node.commands).last().isInstanceOf(ClaimCommand.Quit.class);
    }

    @Test
    void listenerThatThrewACheckedExceptionIsCalledAgain() {
        start();
        leaders.campaign("rollup").listen((@Nullable Leadership leadership) -> {
            notified.add(leadership != null);
            Undeclared.raise(new IOException("no disk"));
        });

        lead(1);

        assertThat(notified).containsExactly(false, true);
    }

    /** The loop has looked the campaign up before the close, and no notice reaches it after that. */
    @Test
    void seatThatIsGrantedWhileTheCandidacyClosesIsNoLeadership() {
        claims.runEachOn(kind -> Runnable::run);
        Campaign campaign = new Campaign(
                "rollup", "group", CandidacyOptions.DEFAULT, false, claims, NoLeases.of(claims), Campaign::withdraw);
        Candidacy candidacy = campaign.addCandidacy();
        candidacy.listen((@Nullable Leadership leadership) -> notified.add(leadership != null));

        candidacy.close();
        campaign.onGranted(0, new Fence(1, NodeId.of("a@test")));

        assertThat(candidacy.leadership()).isEmpty();
        assertThat(notified).containsExactly(false);
    }

    @Test
    void candidacyThatBeginsWhileTheNodeStartsWaitsForALeader() {
        assertThat(decidedIfOvertaken(false, LeaderElectionClient::onStarted)).isNotDone();
    }

    @Test
    void candidacyThatBeginsWhileTheNodeStopsKeepsNobodyWaiting() {
        assertThat(decidedIfOvertaken(true, LeaderElectionClient::onStopped)).isCompletedExceptionally();
    }

    /** The node starts or stops just after a new campaign has read whether it runs. */
    private static CompletableFuture<Void> decidedIfOvertaken(boolean running, Consumer<LeaderElectionClient> change) {
        RacingNode node = new RacingNode();
        node.running = running;
        AtomicReference<Runnable> afterRead = new AtomicReference<>(() -> {});
        Claims changing = new Claims(() -> {
            Optional<RacingNode> read = node.ifRunning();
            afterRead.getAndSet(() -> {}).run();
            return read;
        });
        LeaderElectionClient client = new LeaderElectionClient(changing, NoLeases.of(changing));
        List<FutureTask<Boolean>> changes = new ArrayList<>();
        afterRead.set(() -> changes.add(RacingNode.overtake(() -> {
            node.running = !running;
            change.accept(client);
        })));

        Candidacy candidacy = client.campaign("rollup");

        assertThat(changes.get(0)).succeedsWithin(AWAIT_TIMEOUT);
        return candidacy.decided(Duration.ofMinutes(1)).toCompletableFuture();
    }
}
