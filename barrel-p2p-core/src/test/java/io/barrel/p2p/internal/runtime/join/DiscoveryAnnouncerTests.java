package io.barrel.p2p.internal.runtime.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.internal.io.discovery.DiscoveryChain;
import io.barrel.p2p.internal.io.discovery.StaleEndpoint;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.runtime.loop.ManualExecutor;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiscoveryAnnouncerTests {

    private static final Peer SELF = new Peer(NodeId.of("a@h"), new PeerAddress("h", 1));
    private static final FileTime LONG_AGO = FileTime.fromMillis(0);

    @TempDir
    private Path directory;

    private final ManualLoop loop = new ManualLoop();
    private final ManualExecutor worker = new ManualExecutor();
    private final List<StaleEndpoint> outdated = new ArrayList<>();
    private Peer self = SELF;
    private int begun;

    @Test
    void nodeIsKnownBeforeItLooksForOthers() {
        DiscoveryAnnouncer announcer = announcer();
        announcer.start(() -> begun++);
        assertThat(begun).isZero();

        worker.runAll();
        loop.advance(0);

        assertThat(begun).isOne();
        assertThat(file()).exists();
        loop.advance(2_000);
        assertThat(begun).isOne();
    }

    @Test
    void fileServerThatDoesNotAnswerDelaysTheStartForTwoSeconds() {
        announcer().start(() -> begun++);

        loop.advance(2_000);

        assertThat(begun).isOne();
    }

    @Test
    void fileIsWrittenAgainEveryTenMinutesAndTheOldOnesOfOthersAreReported() throws IOException {
        announcer().start(() -> begun++);
        worker.runAll();
        Files.setLastModifiedTime(file(), LONG_AGO);
        Path other = directory.resolve("b@h.endpoint");
        Files.writeString(other, "barrel-p2p endpoint 1\nnode b@h\naddress h:2\n");
        Files.setLastModifiedTime(other, LONG_AGO);

        loop.advance(600_000);
        worker.runAll();
        loop.advance(0);

        assertThat(Files.getLastModifiedTime(file())).isGreaterThan(LONG_AGO);
        assertThat(outdated).extracting(found -> found.contact().node()).containsExactly(NodeId.of("b@h"));
    }

    @Test
    void addressThatChangedIsWrittenAtOnceUnlessTheNodeLeft() {
        DiscoveryAnnouncer announcer = announcer();
        announcer.start(() -> begun++);
        self = new Peer(SELF.node(), new PeerAddress("new", 1));
        announcer.onAddressChanged();
        worker.runAll();
        assertThat(file()).content().contains("address new:1");

        announcer.withdraw();
        self = SELF;
        announcer.onAddressChanged();
        worker.runAll();
        loop.advance(600_000);
        worker.runAll();
        assertThat(file()).doesNotExist();

        announcer.resume();
        worker.runAll();
        assertThat(file()).content().contains("address h:1");
    }

    private DiscoveryAnnouncer announcer() {
        DiscoveryChain discovery = new DiscoveryChain(List.of(new FileDiscovery(directory)));
        return new DiscoveryAnnouncer(discovery, () -> self, worker, loop, outdated::addAll);
    }

    private Path file() {
        return directory.resolve("a@h.endpoint");
    }
}
