package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.address.LocalAddresses;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.node.PatientNodes;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a node reports that is bound to a loopback address, and whose seed node is silent. */
@Tag("long")
@Tag("extended")
class LoopbackBindingTests extends LocalNodesTest {

    @Test
    void bindAddressIsBlamedOnlyIfTheSeedNodeIsNotOnLoopback() throws IOException {
        InetAddress external = InetAddress.getByName(LocalAddresses.ofThisHost().advertiseHost(null, "0.0.0.0"));
        assumeTrue(!external.isLoopbackAddress(), "this host has no network");
        try (DatagramSocket far = new DatagramSocket(0, external);
                DatagramSocket near = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            LocalNode confined = startWithSeed("confined", far);
            LocalNode local = startWithSeed("local", near);

            assertThat(notJoined(confined))
                    .contains("bound to the loopback address 127.0.0.1", "remove barrel.p2p.bind-address")
                    .doesNotContain("UDP");
            assertThat(notJoined(local)).contains("UDP").doesNotContain("loopback");
        }
    }

    private LocalNode startWithSeed(String name, DatagramSocket seed) {
        PeerAddress address = new PeerAddress(seed.getLocalAddress().getHostAddress(), seed.getLocalPort());
        return start(
                name,
                builder -> builder.auth(PatientNodes.auth()
                                .cookie(Cookie.of("a secret"))
                                .build())
                        .bindAddress("127.0.0.1")
                        .contactNodes(List.of(address.toString())));
    }

    private static String notJoined(LocalNode node) {
        return await().atMost(AWAIT_TIMEOUT)
                .until(
                        () -> node.p2p.problems().snapshot().stream()
                                .filter(problem -> problem.code() == ProblemCode.NOT_JOINED)
                                .map(problem -> problem.cause() + " " + problem.fix())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }
}
