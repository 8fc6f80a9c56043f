package io.barrel.p2p.internal.runtime.engine;

import static io.barrel.p2p.internal.protocol.replica.ContactSearchResult.ALONE;
import static io.barrel.p2p.internal.protocol.replica.ContactSearchResult.OUTNUMBERED;
import static io.barrel.p2p.internal.protocol.replica.ContactSearchResult.REFUSED;
import static io.barrel.p2p.internal.protocol.replica.ContactSearchResult.UNANSWERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.discovery.FakeRegistry;
import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.runtime.join.RegistryMonitor;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefusalGateTests {

    private static final NodeId PEER = NodeId.of("b@h");
    private static final DialFailure UNAVAILABLE =
            new DialFailure(DialFailure.Kind.AUTHENTICATION, AuthFailure.DATABASE_UNAVAILABLE, "refused", PEER);

    private final ManualLoop loop = new ManualLoop();
    private final FakeRegistry registry = new FakeRegistry(List.of());
    private final RegistryMonitor monitor = new RegistryMonitor(registry, loop, loop, new NoMembers(), contact -> {});
    private final RefusalGate gate = new RefusalGate(null, monitor, loop);

    @Test
    void newcomerKeepsItsRowAndWaitsWhileAMemberHasNoDatabase() {
        start(Duration.ZERO);
        for (int i = 0; i < 10; i++) {
            monitor.onDialFailed(UNAVAILABLE);
            assertThat(gate.onContactsTried(UNANSWERED, false)).isEqualTo(OUTNUMBERED);
            loop.advance(5_000);
        }
        assertThat(registry.updates).doesNotContain(NodeRegistry.Update.SUSPEND);
        assertThat(registry.everFound).containsExactly(NodeRegistry.Cause.UNVERIFIED);

        loop.advance(20_000);
        assertThat(gate.onContactsTried(UNANSWERED, false)).isEqualTo(UNANSWERED);
    }

    @Test
    void refusedNodeRegistersAgainForAMemberThatWouldAdmitIt() {
        start(Duration.ZERO);
        gate.onContactsTried(REFUSED, false);
        loop.advance(2_000);
        assertThat(registry.updates).endsWith(NodeRegistry.Update.SUSPEND);

        monitor.onDialFailed(UNAVAILABLE);
        gate.onContactsTried(REFUSED, false);
        loop.advance(0);
        assertThat(registry.updates).endsWith(NodeRegistry.Update.RENEW);
    }

    @Test
    void expiredRowsGetTimeToBeRenewed() {
        start(NodeRegistry.EXPIRY);
        assertThat(gate.onContactsTried(ALONE, false)).isEqualTo(UNANSWERED);

        loop.advance(8_000);
        assertThat(gate.onContactsTried(ALONE, false)).isEqualTo(ALONE);
    }

    private void start(Duration ageOfRow) {
        registry.table.put(PEER, new NodeRegistry.Row(PEER, new PeerAddress("h", 1), 1, -ageOfRow.toMillis(), 0));
        monitor.start();
        loop.advance(0);
    }

    private static final class NoMembers implements Roster {

        @Override
        public Optional<Member> member(NodeId node) {
            return Optional.empty();
        }

        @Override
        public List<Member> members() {
            return List.of();
        }

        @Override
        public int count(MemberStatus status) {
            return 0;
        }

        @Override
        public List<Suspicion> suspicions() {
            return List.of();
        }
    }
}
