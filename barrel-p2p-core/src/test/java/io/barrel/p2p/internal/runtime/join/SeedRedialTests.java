package io.barrel.p2p.internal.runtime.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.FakeLink;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeedRedialTests {

    private static final Peer SELF = new Peer(NodeId.of("a@host"), new PeerAddress("10.0.0.1", 9_100));
    private static final Peer SEED = new Peer(NodeId.of("b@host"), new PeerAddress("10.0.0.2", 9_100));
    private static final PeerAddress BALANCER = new PeerAddress("balancer", 9_100);
    private static final DialFailure SILENCE = new DialFailure(DialFailure.Kind.UNREACHABLE, null, "nothing answered");

    private final FakeRoster roster = new FakeRoster();
    private final List<Contact> seeds = new ArrayList<>(List.of(new Contact(null, BALANCER)));
    private final List<DialRequest> dials = new ArrayList<>();
    private final List<Peer> joins = new ArrayList<>();
    private final ManualLoop loop = new ManualLoop();
    private final Queue<Runnable> lookUps = new ArrayDeque<>();
    private final SeedTable table = new SeedTable(() -> SELF, roster, loop::now);

    /** Has no thread: the test runs the queued look-ups. */
    private final ExecutorService worker = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
        @Override
        public void execute(Runnable lookUp) {
            lookUps.add(lookUp);
        }
    };

    private final ContactFinder finder = new ContactFinder(table, loop, worker, dials::add, node -> Optional.empty());
    private final SeedRedial redial = new SeedRedial(table, finder, this::list, joins::add);

    SeedRedialTests() {
        roster.set(SELF, MemberStatus.ALIVE);
        redial.dialMissing(seeds, seed -> false);
    }

    @Test
    void seedNodeBehindALoadBalancerCountsAsTheMemberThatAnsweredThere() {
        roster.set(SEED, MemberStatus.ALIVE);
        tick(2);
        finder.linkUp(FakeLink.to(SEED.node()), dials.remove(0));

        tick(60);
        redial.dialMissing(seeds, seed -> true);
        assertThat(dials).isEmpty();
        assertThat(joins).isEmpty();

        roster.set(SEED, MemberStatus.LEFT);
        tick(1);
        finder.linkUp(FakeLink.to(SEED.node()), dials.remove(0));
        assertThat(joins).extracting(Peer::node).containsExactly(SEED.node());
    }

    @Test
    void addressThatHasLedToThisNodeIsDialledAgainEveryTenSeconds() {
        for (int seconds : new int[] {1, 1, 10, 10}) {
            tick(seconds - 1);
            assertThat(dials).isEmpty();
            tick(1);
            finder.dialFailed(dials.remove(0), failure(AuthFailure.SELF));
        }

        tick(10);
        finder.linkUp(FakeLink.to(SEED.node()), dials.remove(0));

        assertThat(joins).hasSize(1);
    }

    @Test
    void nextLookUpWaitsForOneThatHangsUntilItsTimeout() {
        for (int second = 0; second < 15; second++) {
            redial.tick(loop.now());
            loop.advance(SeedRedial.TICK_MILLIS);
        }

        assertThat(lookUps).hasSize(2);
        assertThat(dials).isEmpty();
    }

    @Test
    void refusalIsForgottenOnceTheSeedNodeIsAMember() {
        seeds.set(0, new Contact(null, SEED.address()));
        tick(1);
        finder.dialFailed(dials.remove(0), failure(AuthFailure.COOKIE_MISMATCH));
        roster.set(SEED, MemberStatus.ALIVE);
        tick(2);

        roster.set(SEED, MemberStatus.LEFT);
        tick(1);

        assertThat(dials).hasSize(1);
    }

    @Test
    void silenceAfterARefusalResumesTheFastPace() {
        tick(1);
        finder.dialFailed(dials.remove(0), failure(AuthFailure.COOKIE_MISMATCH));
        tick(120);
        redial.dialMissing(seeds, seed -> true);
        assertThat(dials).isEmpty();

        tick(5);
        redial.dialMissing(seeds, seed -> true);
        finder.dialFailed(dials.remove(0), SILENCE);
        tick(60);

        assertThat(dials).hasSize(1);
    }

    @Test
    void longListTakesSeveralTurns() {
        seeds.clear();
        IntStream.rangeClosed(1, 3 * SeedRedial.MAX_DIALS)
                .forEach(port -> seeds.add(new Contact(null, new PeerAddress("10.0.0.2", port))));

        tick(1);
        assertThat(dials).hasSize(SeedRedial.MAX_DIALS);
        tick(2);

        assertThat(dials).extracting(dial -> new Contact(null, dial.address())).containsExactlyElementsOf(seeds);
    }

    private void tick(int seconds) {
        for (int i = 0; i < seconds; i++) {
            loop.advance(SeedRedial.TICK_MILLIS);
            redial.tick(loop.now());
            while (!lookUps.isEmpty()) {
                lookUps.remove().run();
            }
            loop.advance(0);
        }
    }

    private Map<String, String> list(Consumer<Contact> found) {
        seeds.forEach(found);
        return Map.of();
    }

    private static DialFailure failure(AuthFailure reason) {
        return new DialFailure(DialFailure.Kind.AUTHENTICATION, reason, reason.word());
    }
}
