package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A directory disappears under a running node. It is moved away, which is a deletion that no write can interrupt. */
@Requires(HostFeature.DELETION_OF_OPEN_FILES)
class DeletedDirectoryTests extends BackupsTest {

    private static NodeFailure awaitFailure(BarrelP2p node) {
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> node.node().isEmpty() && node.failure().isPresent());
        assertThat(node.failure().orElseThrow().isPermanent()).isTrue();
        return node.failure().orElseThrow();
    }

    @Test
    void writeFailsAndTheNextStartWorks() throws IOException {
        LocalNode peer = start("peer");
        BarrelP2p node = ready(start("a", to(peer).andThen(config -> config.nodeName(null))::apply));
        done(map(node).put("before", "v"));
        await().atMost(AWAIT_TIMEOUT).until(() -> map(peer.p2p).get("before").isPresent());
        Path directory = base.resolve("a");

        Files.move(directory, base.resolve("deleted"));

        assertThatThrownBy(() -> done(map(node).put("after", "v"))).isInstanceOf(CompletionException.class);
        NodeFailure failure = awaitFailure(node);
        assertThat(failure.problem()).contains(directory.toString(), "was deleted");
        assertThat(failure.remedy()).contains("barrel.p2p.data-dir", "restart");
        assertThat(directory).doesNotExist();

        node.start();
        done(node.synchronization().whenSynchronized());
        assertThat(map(node).get("before")).contains("v");
    }

    @Test
    void storeThatIsWrittenAgainKeepsItsOwner() throws IOException {
        BarrelP2p node = ready(start("a"));
        done(map(node).put("before", "v"));
        Path owner = base.resolve("a/store/owner");
        String recorded = Files.readString(owner);

        Files.move(owner.getParent(), base.resolve("deleted"));
        map(node).put("after", "v");

        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> assertThat(owner).hasContent(recorded));
    }

    @Test
    @Tag("long")
    void idleNodeFailsAndLeavesAnEmptiedDirectoryEmpty() throws IOException {
        BarrelP2p node = ready(start("a"));
        await().atMost(AWAIT_TIMEOUT).until(() -> Files.exists(base.resolve("a/node.served")));

        Files.move(base.resolve("a"), base.resolve("deleted"));
        Path emptied = Files.createDirectory(base.resolve("a"));

        assertThat(awaitFailure(node).problem()).contains("was deleted");
        assertThat(emptied).isEmptyDirectory();
    }
}
