package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.engine.JoinAttempts;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.store.SyncStatus;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinOutcomeTests {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // case, state, contacts tried, refusals, catching up, entries of neighbours, seconds, refused before
        "contacts are being looked up,       JOINING, 0, 0, false, 0, 9,  false, PENDING",
        "the look-up does not end,           JOINING, 0, 0, false, 0, 10, false, CLEAR",
        "a handshake is slow,                JOINING, 1, 0, true,  0, 4,  false, PENDING",
        "contacts are silent,                JOINING, 2, 0, false, 0, 3,  false, CLEAR",
        "there is no contact,                ALONE,   0, 0, false, 0, 0,  false, CLEAR",
        "one refuses and one is silent,      JOINING, 2, 1, true,  0, 99, false, REFUSED",
        "the refusing one is silent briefly, JOINING, 1, 0, false, 0, 9,  true,  PENDING",
        "the refusing one is gone,           JOINING, 1, 0, false, 0, 10, true,  CLEAR",
        "a neighbour sends its data,         JOINED,  0, 0, false, 9, 0,  false, CLEAR",
        "the neighbour may be refused too,   JOINED,  0, 0, false, 0, 2,  false, PENDING",
        "both are refused by the others,     JOINED,  3, 3, false, 9, 2,  true,  REFUSED"
    })
    void outcomeOfANodeThatWasNeverSynchronized(
            String name,
            NodeState state,
            int tried,
            int refusals,
            boolean catchingUp,
            long entries,
            int seconds,
            boolean wasRefused,
            JoinOutcome outcome) {
        MockNode mock = MockNode.in(state);
        mock.attempts = new JoinAttempts(tried, refusals, Map.of());
        mock.catchingUp = catchingUp;
        SyncStatus sync = mock();
        given(sync.expectedEntries()).willReturn(entries);

        assertThat(JoinOutcome.of(mock.node.node().orElseThrow(), sync, Duration.ofSeconds(seconds), wasRefused))
                .isEqualTo(outcome);
    }
}
