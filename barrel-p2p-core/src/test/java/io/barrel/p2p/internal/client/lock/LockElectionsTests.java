package io.barrel.p2p.internal.client.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.leader.LeaderElectionClient;
import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A node whose coordinator does not answer, so that all its names stay opening. */
class LockElectionsTests {

    private final Node node = new Node();
    private final List<String> askedIfHeld = new ArrayList<>();
    private final LockElections elections = new LockElections(node, name -> {
        askedIfHeld.add(name);
        return name.equals("lock-1");
    });

    private void use(int names) {
        for (int i = 0; i < names; i++) {
            elections.use("lock-" + i, name -> false);
        }
    }

    @Test
    void newNameDoesNotVisitTheOthersThatAreOpening() {
        use(100);
        node.leadersRead.clear();

        elections.use("new", name -> false);

        assertThat(node.leadersRead).containsOnly(LockNames.election(""), LockNames.election("new"));
        assertThat(node.opened).hasSize(101).endsWith("new");
    }

    @Test
    void oldestNameThatIsNotNeededMakesRoomWithoutAskingAboutNewerOnes() {
        use(LockElections.MAX_NAMES);

        elections.use("new", Set.of("lock-0")::contains);

        assertThat(askedIfHeld).containsExactly("lock-1", "lock-2");
        assertThat(elections.names()).contains("lock-0", "lock-1", "new").doesNotContain("lock-2");
    }

    private static final class Node implements LockContext {

        final List<String> leadersRead = new ArrayList<>();
        final List<String> opened = new ArrayList<>();
        private final Claims claims = new Claims(Optional::empty);
        private final LeaderElectionClient client = new LeaderElectionClient(
                claims, new Leases(LeaseConfig.DEFAULT, Scope.NONE, Optional::empty, claims, new Problems(() -> 0)));

        @Override
        public @Nullable NodeId leader(String election) {
            leadersRead.add(election);
            return election.equals(LockNames.election("")) ? NodeId.of("coordinator@h") : null;
        }

        @Override
        public void send(NodeId to, LockRequest request, Consumer<LockReply> reply) {
            opened.add(request.name());
        }

        @Override
        public LeaderElectionClient elections() {
            return client;
        }

        @Override
        public GroupView election(String election) {
            return client.group(election);
        }

        @Override
        public NodeId self() {
            return NodeId.of("self@h");
        }

        @Override
        public Scope scope() {
            return Scope.NONE;
        }

        @Override
        public long now() {
            return 0;
        }

        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public boolean hasLeft() {
            return false;
        }

        @Override
        public SyncView.Phase phase() {
            return SyncView.Phase.SYNCHRONIZED;
        }

        @Override
        public boolean isPresent(NodeId node) {
            return true;
        }

        @Override
        public List<NodeId> neighbours() {
            return List.of();
        }

        @Override
        public void write(LockRecord record, Consumer<CommandResult> callback) {
            throw new UnsupportedOperationException("elections write no records");
        }

        @Override
        public void scheduleWakeup(long delayMillis) {
            throw new UnsupportedOperationException("elections set no timers");
        }
    }
}
