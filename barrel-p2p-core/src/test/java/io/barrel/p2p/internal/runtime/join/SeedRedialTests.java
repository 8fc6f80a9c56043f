package io.barrel.p2p.internal.runtime.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeedRedialTests {

    private static final Peer SELF = new Peer(NodeId.of("a@host"), new PeerAddress("10.0.0.1", 9_100));
    private static final Peer SEED = new Peer(NodeId.of("b@host"), new PeerAddress("10.0.0.2", 9_100));
    private static final PeerAddress BALANCER = new PeerAddress("balancer", 9_100);
    private static final DialFailure SILENCE = new DialFailure(DialFailure.Kind.UNREACHABLE, null, "nothing answered");

    private final Members roster = new Members();
    private final List<Contact> seeds = new ArrayList<>(List.of(new Contact(null, BALANCER)));
    private final List<DialRequest> dials = new ArrayList<>();
    private final List<Peer> joins = new ArrayList<>();
    private final SeedRedial redial = new SeedRedial(
            SELF.node(),
            roster,
            new SeedRedial.Ports(() -> this.now, () -> seeds, node -> Optional.empty(), dials::add, joins::add));
    private long now;

    SeedRedialTests() {
        roster.set(SELF, MemberStatus.ALIVE);
    }

    @Test
    void seedNodeBehindALoadBalancerCountsAsTheMemberThatAnsweredThere() {
        roster.set(SEED, MemberStatus.ALIVE);
        tick(2);
        redial.onAnswered(dials.remove(0), SEED);

        tick(60);
        redial.dialMissing(address -> true, node -> false);
        assertThat(dials).isEmpty();
        assertThat(joins).isEmpty();

        roster.set(SEED, MemberStatus.LEFT);
        tick(1);
        redial.onAnswered(dials.remove(0), SEED);
        assertThat(joins).containsExactly(SEED);
    }

    @Test
    void nodeThatHasFoundItselfAtAnAddressIsALiveSeedNode() {
        tick(1);
        redial.onFailed(dials.remove(0), failure(AuthFailure.SELF));
        seeds.add(new Contact(null, SEED.address()));

        tick(60);

        assertThat(dials).isEmpty();
    }

    @Test
    void silenceAfterARefusalResumesTheFastPace() {
        tick(1);
        redial.onFailed(dials.remove(0), failure(AuthFailure.COOKIE_MISMATCH));
        tick(120);
        redial.dialMissing(address -> true, node -> false);
        assertThat(dials).isEmpty();

        tick(5);
        redial.dialMissing(address -> true, node -> false);
        redial.onFailed(dials.remove(0), SILENCE);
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
            now += SeedRedial.TICK_MILLIS;
            redial.tick(now);
        }
    }

    private static DialFailure failure(AuthFailure reason) {
        return new DialFailure(DialFailure.Kind.AUTHENTICATION, reason, reason.word());
    }

    private static final class Members implements Roster {

        private final Map<NodeId, Member> members = new TreeMap<>();

        void set(Peer peer, MemberStatus status) {
            members.put(
                    peer.node(),
                    new Member(peer.node(), 1, status, peer.address(), Map.of(), Instant.EPOCH, null, null, null));
        }

        @Override
        public List<Member> members() {
            return List.copyOf(members.values());
        }

        @Override
        public int count(MemberStatus status) {
            return (int) members.values().stream()
                    .filter(member -> member.status() == status)
                    .count();
        }

        @Override
        public Optional<Member> member(NodeId node) {
            return Optional.ofNullable(members.get(node));
        }

        @Override
        public List<Suspicion> suspicions() {
            return List.of();
        }
    }
}
