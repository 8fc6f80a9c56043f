package io.barrel.p2p.internal.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.internal.protocol.swim.ShownMembers;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LostMembersTests {

    private static final long HOUR = 3_600_000;

    private final ShownMembers shown = new ShownMembers();
    private final LostMembers lost = new LostMembers(new CountingRoster());
    private int lookups;

    @Test
    void newMemberLooksUpOnlyTheOneThatItReplaces() {
        IntStream.range(0, 250).forEach(index -> dies("n" + index, 0));

        joins("new", 0);

        assertThat(lookups).isOne();
    }

    @Test
    void newMemberReplacesTheOldestThatIsStillMissed() {
        dies("expired", 0);
        dies("leaver", HOUR);
        dies("replaced", HOUR);
        dies("missed", HOUR);
        shown.show("leaver", MemberStatus.LEFT, null);

        joins("new", HOUR);

        assertThat(lost.problems(HOUR + 10_000))
                .singleElement()
                .satisfies(problem -> assertThat(problem.cause()).endsWith(": missed@test."));
    }

    private void dies(String name, long now) {
        lost.onEvent(new MemberDown(shown.show(name, MemberStatus.DEAD, null), 1, false, null, null), now);
    }

    private void joins(String name, long now) {
        lost.onEvent(new MemberUp(shown.show(name, MemberStatus.ALIVE, null), 1), now);
    }

    private final class CountingRoster implements Roster {

        @Override
        public List<Member> members() {
            return shown.view().members();
        }

        @Override
        public int count(MemberStatus status) {
            return shown.view().count(status);
        }

        @Override
        public Optional<Member> member(NodeId node) {
            lookups++;
            return shown.view().member(node);
        }

        @Override
        public List<Suspicion> suspicions() {
            return List.of();
        }
    }
}
