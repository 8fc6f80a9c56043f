package io.barrel.p2p.internal.node;

import static io.barrel.p2p.internal.node.JoinStatus.ACCEPTED;
import static io.barrel.p2p.internal.node.JoinStatus.AWAITING_DATABASE;
import static io.barrel.p2p.internal.node.JoinStatus.AWAITING_OWNER;
import static io.barrel.p2p.internal.node.JoinStatus.REFUSED;
import static io.barrel.p2p.internal.node.JoinStatus.SEARCHING;
import static io.barrel.p2p.internal.node.JoinStatus.UNOPPOSED;
import static io.barrel.p2p.internal.node.JoinStatus.UNVERIFIED;
import static io.barrel.p2p.internal.protocol.replica.ContactSearchResult.ALONE;
import static io.barrel.p2p.internal.protocol.replica.ContactSearchResult.UNANSWERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.replica.ContactSearchResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinMachineTests {

    private final List<JoinStatus> changes = new ArrayList<>();
    private final JoinMachine machine = new JoinMachine(changes::add);
    private long now;

    @Test
    void searchWithoutResultEndsAfterTenSeconds() {
        assertThat(after(0)).isEqualTo(SEARCHING);
        assertThat(after(9)).isEqualTo(SEARCHING);
        assertThat(after(1)).isEqualTo(UNOPPOSED);
    }

    @Test
    void synchronizedNodeIsRefusedOnlyUntilItHasANeighbour() {
        machine.onProgress(true, false, false, now);
        tried(1);
        assertThat(machine.isRefused()).isTrue();

        machine.onProgress(true, false, true, now);
        machine.onProgress(true, false, false, now);
        assertThat(machine.isRefused()).isFalse();

        read(RegistryState.MEMBER_WITHOUT_DATABASE);
        assertThat(machine.isRefused()).isTrue();
    }

    @Test
    void silenceProvesNothingForTenSecondsAfterARefusal() {
        tried(1);
        after(4);
        tried(0);

        assertThat(after(5)).isEqualTo(SEARCHING);
        assertThat(after(1)).isEqualTo(UNOPPOSED);
        assertThat(changes).containsExactly(REFUSED, SEARCHING, UNOPPOSED);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, UNOPPOSED", "2, 2, REFUSED", "2, 3, UNOPPOSED", "3, 3, REFUSED"})
    void nodeWithNeighboursIsRefusedOnlyIfOutnumbered(int refusals, int members, JoinStatus status) {
        machine.onContactsTried(
                new NodeInput.ContactsTried(UNANSWERED, refusals, SeedResults.NONE), true, members, now);

        assertThat(status()).isEqualTo(status);
    }

    @Test
    void refusalDoesNotAffectANodeThatHasBeenSynchronized() {
        machine.onProgress(true, false, false, now);
        tried(3);
        read(RegistryState.EXCLUDED);

        assertThat(changes).containsExactly(ACCEPTED);
    }

    @Test
    void nodeThatHasServedOutlastsRefusalsButNotAnExclusion() {
        tried(1);
        machine.onStartReviewed(true, now);
        read(RegistryState.EXCLUDED);

        assertThat(changes).containsExactly(REFUSED, UNOPPOSED, REFUSED);
    }

    @Test
    void noTimeoutEndsTheWaitForTheOwnerOfTheData() {
        machine.onForeignData(true, now);
        tried(0);
        assertThat(after(9)).isEqualTo(AWAITING_OWNER);
        assertThat(machine.holdsSynchronization()).isTrue();

        read(RegistryState.MEMBER_WITHOUT_DATABASE);
        assertThat(after(86_400)).isEqualTo(JoinStatus.FOREIGN_DATA);
        assertThat(machine.holdsSynchronization()).isTrue();

        read(RegistryState.NONE);
        machine.onForeignData(false, now);
        assertThat(status()).isEqualTo(UNOPPOSED);
    }

    @Test
    void listedNodeThatIsSilentHoldsWritesForTenSeconds() {
        read(RegistryState.LISTED_NODE);
        tried(0);

        assertThat(after(9)).isEqualTo(SEARCHING);
        assertThat(after(1)).isEqualTo(UNOPPOSED);
    }

    @Test
    void waitForMembersWithoutDatabaseBeginsWhenThisNodeHasOne() {
        read(RegistryState.DATABASE_UNAVAILABLE);
        assertThat(after(600)).isEqualTo(AWAITING_DATABASE);

        read(RegistryState.MEMBER_WITHOUT_DATABASE);
        assertThat(after(19)).isEqualTo(AWAITING_DATABASE);
        assertThat(after(1)).isEqualTo(UNVERIFIED);

        machine.onProgress(true, false, false, now);
        read(RegistryState.NONE);
        assertThat(changes).containsExactly(AWAITING_DATABASE, UNVERIFIED, ACCEPTED);
    }

    @Test
    void searchProvesNothingWhileRowsMayBeMissing() {
        machine.onRegistryRead(new NodeInput.RegistryRead(RegistryState.NONE, true, false, false), now);
        assertThat(tried(0)).isEqualTo(UNANSWERED);

        read(RegistryState.NONE);
        tried(1);
        assertThat(tried(0)).as("its own row was withdrawn").isEqualTo(UNANSWERED);
        assertThat(tried(0)).isEqualTo(ALONE);
    }

    private ContactSearchResult tried(int refusals) {
        return machine.onContactsTried(
                new NodeInput.ContactsTried(refusals == 0 ? ALONE : UNANSWERED, refusals, SeedResults.NONE),
                false,
                1,
                now);
    }

    private void read(RegistryState state) {
        machine.onRegistryRead(new NodeInput.RegistryRead(state, false, false, false), now);
    }

    private JoinStatus after(int seconds) {
        now += seconds * 1_000L;
        machine.onProgress(false, false, false, now);
        return status();
    }

    private JoinStatus status() {
        return changes.isEmpty() ? SEARCHING : changes.get(changes.size() - 1);
    }
}
