package io.barrel.p2p.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.protocol.swim.ShownMembers;
import io.barrel.p2p.roster.MemberStatus;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Which members a node of release 6 reports as too old. */
class RosterClientTests {

    private final Problems problems = new Problems(() -> 0);
    private final ShownMembers roster = new ShownMembers();

    @BeforeEach
    void registerChecks() {
        NotRunning notRunning = new NotRunning(LoggerFactory.getLogger(getClass()), Optional::empty);
        new RosterClient(() -> Optional.of(roster.view()), notRunning, "0.1.0+6").registerChecks(problems);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0-SNAPSHOT", "0.1.0-SNAPSHOT+4"})
    void memberMoreThanOneReleaseBehindIsReportedWithTheOrderOfUpgrades(String version) {
        memberIs(MemberStatus.ALIVE, version);

        assertThat(problems.current()).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo(ProblemCode.GUARANTEE_WEAKENED);
            assertThat(problem.subject()).isEqualTo("other@test");
            assertThat(problem.cause()).contains(version, "release 6");
            assertThat(problem.fix()).containsSubsequence("release 5", "release 6");
        });
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"0.1.0-SNAPSHOT+5", "0.1.0+6", "0.2.0+7", "1.0.0+10", "0.1.0+1+6"})
    void memberOfThePreviousALaterOrAnUnknownReleaseIsNotReported(@Nullable String version) {
        memberIs(MemberStatus.ALIVE, version);

        assertThat(problems.current()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"LEFT, 0.1.0+4", "DEAD, 0.1.0+4", "ALIVE, 0.1.0+5"})
    void reportEndsWhenTheMemberIsGoneOrUpgraded(MemberStatus status, String version) {
        memberIs(MemberStatus.ALIVE, "0.1.0+4");
        assertThat(problems.current()).hasSize(1);

        memberIs(status, version);

        assertThat(problems.current()).isEmpty();
    }

    @Test
    void memberThatComesAfterOneOfTheSameReleaseAsThisNodeIsReported() {
        memberIs(MemberStatus.ALIVE, "0.1.0+6");
        assertThat(problems.current()).isEmpty();

        roster.show("old", MemberStatus.ALIVE, "0.1.0+4");
        roster.show("new", MemberStatus.ALIVE, "0.1.0+6");

        assertThat(problems.current()).extracting(Problem::subject).containsExactly("old@test");
    }

    private void memberIs(MemberStatus status, @Nullable String version) {
        roster.show("other", status, version);
    }
}
