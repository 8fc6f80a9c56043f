package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.LogCapture;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The name of the seed nodes leads to other addresses over time. */
@Tag("long")
class ChangingSeedAddressTests {

    private static final PeerAddress HOST_NAME = new PeerAddress("seed.internal", 9_100);

    /** After this time, the periodic look-ups of a node are minutes apart. */
    private static final Duration SETTLED = Duration.ofMinutes(11);

    private static final Duration SOON = Duration.ofSeconds(20);

    private final List<PeerAddress> dialled = new ArrayList<>();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private InMemoryCluster cluster;

    private List<PeerAddress> listed = List.of(address(0));
    private int lookUps;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 10})
    void clustersMergeSoonAfterDnsListsMoreThanThisNode(int size) {
        start(size);
        TestNode other = addWithoutSeedNodes();
        cluster.advance(SETTLED);

        listed = List.of(address(0), address(size));

        cluster.advanceUntil(() -> members(other) == size + 1, SOON);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 10})
    void clustersMergeSoonAfterAHostNameNoLongerLeadsToThisNode(int size) {
        start(size);
        cluster.memoryNetwork().alias(HOST_NAME, address(0));
        listed = List.of(HOST_NAME);
        TestNode other = addWithoutSeedNodes();
        cluster.advance(SETTLED);

        cluster.memoryNetwork().alias(HOST_NAME, address(size));

        cluster.advanceUntil(() -> members(other) == size + 1, SOON);
    }

    @Test
    void seedNodeThatIsListedBeforeItListensIsFoundSoon() {
        start(10);
        TestNode other = addWithoutSeedNodes();
        cluster.stop(other);
        listed = List.of(address(0), address(10));
        cluster.advance(SETTLED);

        cluster.restart(other);

        cluster.advanceUntil(() -> members(other) == 11, SOON);
    }

    @Test
    void onlySeedNodeLooksItselfUpEveryTenSecondsWithoutAWarning() {
        start(10);
        cluster.memoryNetwork().alias(HOST_NAME, address(0));
        listed = List.of(HOST_NAME);
        cluster.advance(SETTLED);
        lookUps = 0;
        dialled.clear();

        try (LogCapture log = new LogCapture("io.barrel.p2p")) {
            cluster.advance(Duration.ofMinutes(10));
            assertThat(log.warnings()).isEmpty();
        }

        // Besides, each of ten nodes asks every 5 minutes ± 25 %.
        assertThat(lookUps).isLessThanOrEqualTo(60 + 30);
        assertThat(dialled).filteredOn(HOST_NAME::equals).hasSizeLessThanOrEqualTo(60 + 3);
    }

    @Test
    void addressThatIsNoLongerListedIsNotDialledAfterARollout() {
        start(10);
        cluster.advance(SETTLED);

        listed = List.of(address(1));
        cluster.stop(cluster.node(0));
        dialled.clear();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(dialled).doesNotContain(address(0));
    }

    @Test
    void seedNodeWhoseNameDoesNotResolveDuringItsRestartIsFoundAtItsNewAddress() {
        start(10);
        cluster.advance(SETTLED);

        listed = List.of();
        cluster.stop(cluster.node(0));
        dialled.clear();
        try (LogCapture log = new LogCapture("io.barrel.p2p")) {
            cluster.advance(Duration.ofMinutes(2));
            assertThat(log.warnings()).isEmpty();
        }
        assertThat(dialled).doesNotContain(address(0));

        listed = List.of(address(10));
        TestNode replacement = addWithoutSeedNodes();
        cluster.advanceUntil(() -> members(replacement) == 10, Duration.ofSeconds(3));
    }

    private void start(int size) {
        cluster = TestCluster.builder(size)
                .seed(size)
                .configure((node, index) ->
                        node.contactNodes(List.of()).discovery(index < size ? List.of(new Dns()) : List.of()))
                .inMemory();
        cluster.memoryNetwork().observeDials(dial -> dialled.add(dial.address()));
        cluster.advanceUntil(() -> members(cluster.node(0)) == size, SOON);
    }

    private TestNode addWithoutSeedNodes() {
        return cluster.add();
    }

    private static PeerAddress address(int index) {
        return new PeerAddress("10.0.0." + (index + 1), 9_100);
    }

    private static int members(TestNode node) {
        return node.p2p().roster().count(MemberStatus.ALIVE);
    }

    private final class Dns implements DiscoveryBackend {

        @Override
        public String name() {
            return "dns";
        }

        @Override
        public List<Contact> contacts() throws IOException {
            lookUps++;
            if (listed.isEmpty()) {
                throw new IOException("the name has no addresses");
            }
            return listed.stream().map(address -> new Contact(null, address)).toList();
        }
    }
}
