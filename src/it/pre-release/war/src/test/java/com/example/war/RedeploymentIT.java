package com.example.war;

import static com.example.war.TomcatProcess.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.war.TomcatProcess.Codec;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What is left in Tomcat's process after the WAR is undeployed. */
@ExtendWith(SoftAssertionsExtension.class)
class RedeploymentIT {

    @InjectSoftAssertions
    private SoftAssertions softly;

    /** The control: Spring, Logback and Tomcat leave nothing, so what the other tests find is the node's. */
    @Test
    void applicationWithoutNodeLeavesNothing() throws Exception {
        try (TomcatProcess tomcat = new TomcatProcess("disabled", Codec.MAINTAINED)) {
            assertThat(tomcat.deploy("barrel.p2p.enabled=false")).isEqualTo("started");
            assertThat(tomcat.get("/shop/actuator/health")).contains("UP");
            assertThat(tomcat.loaders()).isOne();
            undeploy(tomcat);
            assertNoLeak(tomcat, 0);
        }
    }

    @Test
    void maintainedCodecLeavesNothing() throws Exception {
        try (TomcatProcess tomcat = new TomcatProcess("maintained", Codec.MAINTAINED)) {
            redeploy(tomcat);
            assertThat(tomcat.log()).contains("QUIC codec netty-codec-quic");
            assertNoLeak(tomcat, 0);
        }
    }

    /**
     * Its native library never deletes the JNI global reference to the {@code BoringSSLSessionTicketCallback} of a
     * server's TLS context.
     */
    @Test
    void incubatorCodecLeavesOnlyTheClassLoaders() throws Exception {
        try (TomcatProcess tomcat = new TomcatProcess("incubator", Codec.INCUBATOR)) {
            redeploy(tomcat);
            assertThat(tomcat.log()).contains("QUIC codec netty-incubator-codec-quic");
            assertNoLeak(tomcat, 3);
        }
    }

    @Test
    void incubatorCodecInTomcatsLibDirectoryLeavesOnlyTheFirstClassLoader() throws Exception {
        try (TomcatProcess tomcat = new TomcatProcess("shared", Codec.INCUBATOR_IN_TOMCAT)) {
            redeploy(tomcat);
            assertThat(tomcat.log()).contains("QUIC codec netty-incubator-codec-quic");
            // On Java 25, Netty keeps the exception that explains why it has no Unsafe, and so the first caller's classes.
            assertNoLeak(tomcat, 1);
        }
    }

    @Test
    void failedStartLeavesNothing() throws Exception {
        try (TomcatProcess tomcat = new TomcatProcess("failed", Codec.MAINTAINED)) {
            try (DatagramSocket taken = new DatagramSocket(tomcat.udpPort, InetAddress.getLoopbackAddress())) {
                assertThat(tomcat.deploy()).isEqualTo("failed");
                assertThat(tomcat.log()).contains("Cannot bind UDP 127.0.0.1:" + taken.getLocalPort());
            }
            undeploy(tomcat);
            assertThat(tomcat.deploy("shop.broken=true")).isEqualTo("failed");
            assertThat(tomcat.log()).contains("started; others reach it", "The shop is broken");
            undeploy(tomcat);
            assertNoLeak(tomcat, 0);
        }
    }

    /** Three deployments on one port and data directory: two beside a peer, and one that has only its disk. */
    private void redeploy(TomcatProcess tomcat) throws Exception {
        try (TomcatProcess peer = new TomcatProcess("peer", Codec.MAINTAINED)) {
            assertThat(peer.deploy()).isEqualTo("started");
            for (String name : new String[] {"ada", "bob"}) {
                assertThat(tomcat.deploy("barrel.p2p.discovery.dns.names=localhost:" + peer.udpPort))
                        .isEqualTo("started");
                visit(tomcat, name);
                visit(peer, name + "-at-peer");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(tomcat.get("/shop/seen") + peer.get("/shop/seen"))
                                .contains("job", "reminder " + name, "broadcast " + name));
                tomcat.get("/shop/actuator/p2p");
                tomcat.get("/shop/actuator/health");
                tomcat.post("/shop/actuator/p2p/rotate/certificate");
                tomcat.post("/shop/actuator/p2p/store/backup");
                tomcat.post("/shop/actuator/p2p/store/export");
                undeploy(tomcat);
            }
        }
        // The peer stopped last, so the node would wait for it.
        assertThat(tomcat.deploy("barrel.p2p.force-start=true")).isEqualTo("started");
        assertThat(tomcat.get("/shop/visits/ada")).isEqualTo("ada");
        undeploy(tomcat);
    }

    private static void visit(TomcatProcess tomcat, String name) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(tomcat.post("/shop/visits/" + name))
                        .isEqualTo("hello " + name + ", stream"));
    }

    private void undeploy(TomcatProcess tomcat) throws Exception {
        softly.assertThat(tomcat.undeploy()).as("threads that are left").isEmpty();
    }

    /**
     * It takes more than one collection, because finalizers free the codec's TLS contexts, and up to a minute, until
     * the JDK's idle process reaper has ended.
     */
    private void assertNoLeak(TomcatProcess tomcat, int pinned) throws Exception {
        softly.assertThatCode(() -> await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() -> assertThat(tomcat.loaders()).as("class loaders").isEqualTo(pinned)))
                .doesNotThrowAnyException();
        softly.assertThat(tomcat.leakWarnings()).isEmpty();
    }
}
