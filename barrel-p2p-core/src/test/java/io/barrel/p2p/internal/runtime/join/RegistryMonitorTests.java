package io.barrel.p2p.internal.runtime.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.framing.NodeRegistration;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.internal.io.discovery.FakeRegistry;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Cause;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Finding;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Row;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Update;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.RegistryState;
import io.barrel.p2p.internal.protocol.handshake.AuthenticatedPeer;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RegistryMonitorTests {

    private static final NodeId PEER = NodeId.of("b@h");
    private static final PeerAddress ADDRESS = new PeerAddress("h", 1);
    private static final long OLDER = FakeRegistry.STARTED_AT - 1;
    private static final long YOUNGER = FakeRegistry.STARTED_AT + 1;
    private static final long OF_RELEASE_3 = FakeRegistry.STARTED_AT / 1_000;
    private static final long INCARNATION = 5;

    private final ManualLoop loop = new ManualLoop();
    private final FakeRegistry registry = new FakeRegistry(List.of());
    private final List<Contact> dialled = new ArrayList<>();
    private @Nullable MemberStatus status;
    private NodeInput.RegistryRead facts = NodeInput.RegistryRead.NOTHING;
    private final RegistryMonitor monitor = new RegistryMonitor(
            registry, loop, loop, new OnePeer(), (contact, answered) -> dialled.add(contact), read -> facts = read);

    @Test
    void nodeAtRestReadsEveryTenSecondsAndRenewsWithinTwoMinutes() {
        status = MemberStatus.ALIVE;
        start(OLDER);
        run(119, OLDER);

        assertThat(registry.updates)
                .hasSize(12)
                .containsOnlyOnce(Update.RENEW_AND_PRUNE)
                .doesNotContain(Update.RENEW);
        assertThat(registry.everFound).isEmpty();
    }

    @Test
    void rowIsRenewedSoonAfterAFailure() {
        registry.down = true;
        monitor.start();
        pass(60);
        registry.down = false;
        pass(4);

        assertThat(registry.updates).containsExactly(Update.RENEW);
    }

    @Test
    void renewedRowProvesASplitUntilItsNodeIsAMember() {
        monitor.start();
        pass(1);
        run(25, YOUNGER);

        assertThat(registry.findings).containsExactly(new Finding(new Peer(PEER, ADDRESS), Cause.UNREACHABLE));
        assertThat(dialled).contains(new Contact(PEER, ADDRESS));

        status = MemberStatus.ALIVE;
        pass(1);
        assertThat(registry.findings).isEmpty();
    }

    @Test
    void splitEndsWhenTheOtherSideIsKilled() {
        start(OLDER);
        run(25, OLDER);
        pass(25);

        assertThat(registry.everFound).containsExactly(Cause.UNREACHABLE);
        assertThat(registry.findings).isEmpty();
    }

    @Test
    void renewalsJustBeforeAndAfterAPauseProveNothing() {
        start(OLDER);
        for (int pause = 1; pause < 40; pause++) {
            status = MemberStatus.ALIVE;

            run(20, OLDER);
            write(OLDER);
            status = MemberStatus.DEAD;
            pass(pause);
            run(4, OLDER);
        }

        assertThat(registry.everFound).isEmpty();
    }

    @Test
    void crashLoopProvesNothing() {
        monitor.start();
        for (int i = 0; i < 20; i++) {
            run(6, YOUNGER + i);
        }

        assertThat(registry.everFound).isEmpty();
    }

    @Test
    void newcomerIsAdmittedOnlyIfThisVeryProcessIsListed() {
        start(OLDER);
        assertThat(admit(FakeRegistry.STORE_ID, YOUNGER, false, 0)).isEqualTo("database_mismatch");
        assertThat(registry.everFound).isEmpty();

        write(YOUNGER);
        assertThat(admit(FakeRegistry.STORE_ID, YOUNGER, false, 0)).isEqualTo("admitted");
    }

    @Test
    void onlyTheNewcomerCanDeclareAMove() {
        assertThat(admit(FakeRegistry.STORE_ID, YOUNGER, true, 0)).isEqualTo("admitted");
        assertThat(admit(FakeRegistry.STORE_ID, OLDER, true, 0)).isEqualTo("database_mismatch");
        assertThat(registry.everFound).containsExactly(Cause.COPIED_DATABASE);
    }

    @Test
    void otherDatabaseIsACopyOnlyIfItListsThisNode() {
        assertThat(admit(0, YOUNGER, false, 0)).isEqualTo("admitted");
        assertThat(admit(0, YOUNGER, false, OF_RELEASE_3)).isEqualTo("database_mismatch");
    }

    @Test
    void withoutTheDatabaseMembersLinkAgainAndNewcomersWait() {
        registry.down = true;
        assertThat(admit(FakeRegistry.STORE_ID, YOUNGER, false, 0)).isEqualTo("database_unavailable");

        status = MemberStatus.DEAD;
        assertThat(admit(FakeRegistry.STORE_ID, YOUNGER, false, 0)).isEqualTo("admitted");
    }

    @Test
    void nodeThatRefusesWithoutRenewingItsRowHasAnotherDatabase() {
        start(OLDER);
        assertThat(isRefusalIgnored()).isFalse();
        pass(25);

        assertThat(isRefusalIgnored()).isTrue();
        monitor.review();
        assertThat(facts.state()).isNotEqualTo(RegistryState.EXCLUDED);
    }

    @Test
    void outageIsNoProofOfACopy() {
        start(OLDER);
        assertThat(isRefusalIgnored()).isFalse();

        registry.down = true;
        pass(60);
        registry.down = false;
        pass(5);
        assertThat(isRefusalIgnored()).isFalse();
    }

    @Test
    void secondApplicationStaysOutWhileTheFirstRestarts() {
        start(OLDER);
        assertThat(isRefusalIgnored()).isFalse();
        monitor.onJoinStatus(JoinStatus.REFUSED);
        run(10, OLDER);
        registry.table.clear();
        pass(90);

        assertThat(facts.state()).isEqualTo(RegistryState.EXCLUDED);
        assertThat(registry.updates).endsWith(Update.SUSPEND);
        assertThat(registry.findings).extracting(Finding::cause).containsExactly(Cause.OTHER_COOKIE);

        pass(60);
        assertThat(facts.state()).isNotEqualTo(RegistryState.EXCLUDED);
        assertThat(registry.findings).isEmpty();
    }

    @Test
    void firstApplicationDoesNotWaitForOneThatCameInItsAbsence() {
        registry.hasOwnCookie = true;
        start(OLDER);

        assertThat(isRefusalIgnored()).isTrue();
    }

    @Test
    void replicaThatLagsIsNoProofOfACopy() {
        registry.lags = true;

        assertThat(admit(FakeRegistry.STORE_ID, YOUNGER, false, 0)).isEqualTo("database_unavailable");
    }

    private boolean isRefusalIgnored() {
        return monitor.onDialFailed(
                new DialRequest(ADDRESS, PEER, 0, false, 3_000),
                new DialFailure(DialFailure.Kind.AUTHENTICATION, AuthFailure.COOKIE_MISMATCH, "refused", PEER));
    }

    private String admit(long storeId, long startedAt, boolean moved, long listsThisNodeAs) {
        Session session =
                new Session(1, 1, List.of(), ADDRESS, INCARNATION, 0, 64, "shop", Map.of(), null, false, null);
        Session theirs = session.over(0, null, new NodeRegistration(storeId, startedAt, true, moved, listsThisNodeAs));
        Session ours = session.over(0, null, registry.registration(PEER));
        List<String> answers = new ArrayList<>();
        monitor.admit(
                new AuthenticatedPeer(
                        PEER, PublicKey.of(new byte[PublicKey.LENGTH]), theirs, ours, Assurance.IDENTITY, 1),
                refusal -> answers.add(refusal == null ? "admitted" : refusal.word()));
        pass(3);
        return String.join(", ", answers);
    }

    private void start(long peerStartedAt) {
        write(peerStartedAt);
        monitor.start();
        loop.advance(0);
    }

    private void write(long startedAt) {
        registry.table.put(PEER, new Row(PEER, ADDRESS, startedAt, registry.now, 0));
    }

    /** The peer renews its row every four seconds. */
    private void run(int seconds, long startedAt) {
        for (int i = 0; i < seconds; i++) {
            if (i % 4 == 0) {
                write(startedAt);
            }
            pass(1);
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            registry.now += 1_000;
            loop.advance(1_000);
        }
    }

    private final class OnePeer implements Roster {

        @Override
        public Optional<Member> member(NodeId node) {
            return Optional.ofNullable(status)
                    .map(memberStatus -> new Member(
                            node, INCARNATION, memberStatus, ADDRESS, Map.of(), Instant.EPOCH, null, null, null));
        }

        @Override
        public List<Member> members() {
            return member(PEER).stream().toList();
        }

        @Override
        public int count(MemberStatus memberStatus) {
            return memberStatus == status ? 1 : 0;
        }

        @Override
        public List<Suspicion> suspicions() {
            return List.of();
        }
    }
}
