package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.spring.boot.actuate.P2pHealthIndicator;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.Status;

/** When pods with the settings of {@code deploy/} are ready. DNS does not list the pods without the starter. */
@Tag("long")
@Tag("extended")
class FirstRolloutTests {

    private static final Duration DNS_TTL = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofMinutes(3);

    @AutoClose
    private final VirtualCluster cluster;

    private final HeadlessService dns = new HeadlessService();

    FirstRolloutTests(@TempDir Path directory) {
        cluster = new VirtualCluster(directory);
    }

    @Test
    void firstPodBecomesReadyAndStaysSoWhileTheSecondStarts() {
        Instance first = pod("a").sources();
        dns.list(first);
        awaitReady(first.start());
        assertStays(true, first, LONG);

        Instance second = pod("b");
        dns.list(first, second);
        assertStays(true, first, Duration.ofSeconds(20));
        awaitReady(second.start());

        assertStays(true, first, LONG);
        assertThat(cluster.log.alarms()).isEmpty();
    }

    @Test
    void podsThatStartAtOnceJoinAlthoughACachedAnswerListsOnlyOne() {
        Instance a = pod("a").sources();
        Instance b = pod("b").sources();
        Instance c = pod("c").sources();
        dns.list(a);
        cluster.after(DNS_TTL, () -> dns.list(a, b, c));

        Stream.of(a, b, c).forEach(Instance::start);

        Stream.of(a, b, c).forEach(this::awaitReady);
        assertThat(a.node().roster().members()).hasSize(3);
        assertThat(cluster.log.alarms()).isEmpty();
    }

    @Test
    void podBehindBlockedUdpIsReadyOnlyOnceItHasTheData() {
        Instance first = podWithData();
        Instance next = pod("b");
        dns.list(first, next);
        cluster.isolate(next);

        assertStays(false, next.start(), LONG);
        assertThat(isReady(first)).isTrue();

        cluster.network.heal();
        assertHasDataWhenReady(next);
    }

    /** The new pod has inherited the address of one that a cached answer still lists. */
    @Test
    void replacementThatAStaleAnswerListsAloneWaitsForTheData() {
        Instance first = podWithData();
        Instance next = pod("b");
        HeadlessService cache = new HeadlessService();
        cache.list(next);
        cluster.after(DNS_TTL, () -> cache.list(first, next));

        assertHasDataWhenReady(resolving(next, cache).start());
    }

    @Test
    void podThatDnsDoesNotListIsNotTheFirst() {
        Instance pod = pod("a").start();
        assertStays(false, pod, LONG);

        dns.list(pod);
        dns.failing = true;
        assertStays(false, pod, LONG);

        dns.failing = false;
        awaitReady(pod);
    }

    @Test
    void onlySeedNodeOfAFixedListStillNeedsAPeer() {
        Instance seed = cluster.add("a");

        seed.start("barrel.p2p.health.minimum-peers=1", "barrel.p2p.contact-nodes=" + seed.address());

        assertStays(false, seed, LONG);
    }

    @Test
    void firstPodDoesNotMeetAHigherMinimum() {
        Instance first = pod("a");
        dns.list(first);

        assertStays(false, first.start("barrel.p2p.health.minimum-peers=2"), LONG);
    }

    @Test
    void pausedPodLeavesTheOtherInService() {
        Instance first = podWithData();
        Instance second = pod("b");
        dns.list(first, second);
        assertHasDataWhenReady(second.start());

        first.host.pause();
        assertStays(true, second, LONG);
        assertThat(state(second)).isEqualTo(NodeState.ISOLATED);

        first.host.resume();
        assertStays(true, second, LONG);
    }

    @Test
    void replacementWhosePeerPausesBeforeItHasTheDataIsNotReady() {
        Instance first = podWithData();
        Instance next = pod("b");
        dns.list(first, next);
        cluster.isolate(next);
        next.start();
        cluster.network.heal();
        assertThat(cluster.network.time().advanceUntil(() -> state(next) == NodeState.JOINED, LONG))
                .isTrue();

        first.host.pause();
        assertStays(false, next, LONG);

        first.host.resume();
        assertHasDataWhenReady(next);
    }

    private Instance pod(String name) {
        return resolving(cluster.add(name), dns)
                .sources(UsesMaps.class)
                .set(
                        "barrel.p2p.contact-nodes=",
                        "barrel.p2p.discovery.backends=headless",
                        "barrel.p2p.health.minimum-peers=1",
                        "barrel.p2p.health.isolated=up");
    }

    private static Instance resolving(Instance pod, HeadlessService service) {
        return pod.beans(beans -> beans.registerBean("headless", DiscoveryBackend.class, () -> service));
    }

    private Instance podWithData() {
        Instance first = pod("a");
        dns.list(first);
        awaitReady(first.start());
        cluster.join(first.map("orders").put("1", "paid"));
        cluster.advance(LONG);
        return first;
    }

    private void assertHasDataWhenReady(Instance pod) {
        awaitReady(pod);
        assertThat(pod.map("orders").get("1")).contains("paid");
    }

    /** Probes after each task of a node, so that no moment of readiness is missed. */
    private void awaitReady(Instance pod) {
        assertThat(cluster.network.time().advanceUntil(() -> isReady(pod), LONG))
                .as(() -> pod.name + " is ready: "
                        + pod.bean(P2pHealthIndicator.class).health())
                .isTrue();
    }

    private void assertStays(boolean ready, Instance pod, Duration time) {
        cluster.network.time().advanceUntil(() -> isReady(pod) != ready, time);
        assertThat(isReady(pod))
                .as(() -> pod.name + ": " + pod.bean(P2pHealthIndicator.class).health())
                .isEqualTo(ready);
    }

    private static boolean isReady(Instance pod) {
        return Set.of(Status.UP, Status.UNKNOWN)
                .contains(pod.bean(P2pHealthIndicator.class).health().getStatus());
    }

    private static NodeState state(Instance pod) {
        return pod.node().node().orElseThrow().state();
    }

    record UsesMaps(ReplicatedMaps maps) {}

    private static final class HeadlessService implements DiscoveryBackend {

        private List<Contact> records = List.of();
        private boolean failing;

        void list(Instance... pods) {
            records = Stream.of(pods)
                    .map(pod -> new Contact(null, pod.host.address()))
                    .toList();
        }

        @Override
        public String name() {
            return "headless";
        }

        @Override
        public List<Contact> contacts() throws IOException {
            if (failing) {
                throw new IOException("the name does not resolve");
            }
            return records;
        }
    }
}
