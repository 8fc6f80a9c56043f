package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.testsupport.Timeouts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;

@Tag("long")
class SeedNodeRestartTests {

    @TempDir
    private Path directory;

    /** The graceful shutdown calls {@code leave()} too, and must not count as an explicit one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlySeedNodeWaitsForItsMembersUnlessItHasLeftExplicitly(boolean leaves) {
        try (NodeApplication seed = start("seed");
                NodeApplication member = start("member", "barrel.p2p.contact-nodes=" + seed.contact())) {
            await().atMost(Timeouts.AWAIT_TIMEOUT)
                    .until(() -> seed.node().roster().count(MemberStatus.ALIVE) == 2);
            assertThat(seed.sees(member)).isTrue();
            if (leaves) {
                seed.node().leave().toCompletableFuture().join();
            }
            seed.context.close();
        }

        try (NodeApplication seed = start("seed", "barrel.p2p.claim.arrival-timeout=10m")) {
            BarrelP2p node = seed.node();
            if (leaves) {
                await().atMost(Timeouts.AWAIT_TIMEOUT)
                        .until(() -> node.synchronization().status().isSynchronized());
            } else {
                await().atMost(Timeouts.AWAIT_TIMEOUT)
                        .until(() -> !node.node().orElseThrow().catchingUp());
                assertThat(node.synchronization().status().isSynchronized()).isFalse();
            }
        }
    }

    private NodeApplication start(String name, String... properties) {
        return NodeApplication.start(WebApplicationType.NONE, List.of(), directory.resolve(name), properties);
    }
}
