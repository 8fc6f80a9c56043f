package io.barrel.p2p.internal.protocol.hyparview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContactSearchTests {

    private static final MembershipInput NOBODY = new MembershipInput.NoContact();
    private static final Object SEEK = new MembershipOutput.JoinThroughSeed();
    private static final Object SEEK_UNKNOWN_CONTACT = new MembershipOutput.JoinThroughUnknownSeed();

    private final HyParViewFixture machine = HyParViewFixture.started();

    @Test
    void nodeThatReachesNobodyTriesAgainWithinSecondsHoweverOften() {
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            machine.handle(NOBODY);
            pauses.add(waitFor(SEEK));
        }

        assertThat(pauses.get(0)).isBetween(750L, 1_250L);
        assertThat(pauses.subList(3, 20)).allMatch(pause -> pause >= 3_750 && pause <= 6_250);
    }

    @Test
    void pauseIsAsLongAsTheSearchBeforeItSoThatManyContactsAreNotDialledAllTheTime() {
        machine.now += 12_000;
        machine.handle(NOBODY);

        assertThat(waitFor(SEEK)).isBetween(9_000L, 15_000L);

        machine.now += 60_000;
        machine.handle(NOBODY);
        assertThat(waitFor(SEEK)).isBetween(18_000L, 30_000L);
    }

    @Test
    void unknownContactsAreSoughtSoonAfterJoiningAndThenWithBackoff() {
        machine.withActive("a", "b", "c", "d", "e");
        long joined = machine.now;

        List<Long> searchTimes = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            waitFor(SEEK_UNKNOWN_CONTACT);
            searchTimes.add(machine.now - joined);
        }

        assertThat(searchTimes.get(0)).isBetween(750L, 1_250L);
        assertThat(searchTimes.get(2)).isLessThan(9_000L);
        assertThat(searchTimes.get(11) - searchTimes.get(10)).isBetween(225_000L, 375_000L);
    }

    private long waitFor(Object output) {
        long from = machine.now;
        do {
            machine.now += 50;
            machine.handle(new MembershipInput.TimerFired(new MembershipTimer.Maintain()));
        } while (!machine.outputs.contains(output));
        return machine.now - from;
    }
}
