package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.LocalNode;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.PeerAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Handshakes of live nodes that are passed on, sent back, replayed, or lose a packet. */
@Tag("long")
class RelayAttackTests {

    @TempDir
    Path base;

    @AutoClose
    private AttackFixture fixture;

    @BeforeEach
    void open() {
        fixture = new AttackFixture(base);
    }

    @Test
    void manInTheMiddleOfTwoTlsLegsIsRefusedByBothEndsOnTheirOwn() {
        LocalNode server = fixture.node("a");
        RawPeer middle = fixture.attacker();

        LocalNode client = fixture.node("b", relay(middle, middle, AttackFixture.address(server)));

        assertBothRefuseTheSignature(server, client);
    }

    @Test
    void manInTheMiddleWithTheServersOwnCertificateIsRefusedByBothEndsOnTheirOwn() throws Exception {
        LocalNode server = fixture.node("a");
        RawPeer front = fixture.attacker(certificateOf(server));
        RawPeer back = fixture.attacker();

        LocalNode client = fixture.node("b", relay(front, back, AttackFixture.address(server)));

        assertBothRefuseTheSignature(server, client);
    }

    @Test
    void manInTheMiddleThatPresentsTheServersCertificateToTheServerEndsIt() throws Exception {
        LocalNode server = fixture.node("a");
        RawPeer middle = fixture.attacker(certificateOf(server));

        LocalNode client = fixture.node("b", relay(middle, middle, AttackFixture.address(server)));

        fixture.awaitRefusals(server, AuthFailure.CHANNEL_BINDING_FAILED, 1);
        fixture.awaitRefusals(client, AuthFailure.CHANNEL_BINDING_FAILED, 1);
        AttackFixture.assertUntouched(server);
        AttackFixture.assertUntouched(client);
        fixture.assertServes(server);
    }

    @Test
    void reflectionOverTwoConnectionsEndsAsSelf() {
        LocalNode node = fixture.node("a");
        RawPeer mirror = fixture.attacker();
        RawConnection one = mirror.dial(AttackFixture.address(node));
        RawConnection other = mirror.dial(AttackFixture.address(node));
        one.onReceived(other::send);
        other.onReceived(one::send);

        await().atMost(AWAIT_TIMEOUT).until(() -> one.isClosed() && other.isClosed());

        // What came before the end of a connection may be read after it.
        await().untilAsserted(() -> assertThat(List.of(one.refusal(), other.refusal()))
                .allSatisfy(refusal -> assertThat(refusal).contains(AuthFailure.SELF)));
        assertThat(fixture.debugLines())
                .filteredOn(line -> line.contains("reason=self"))
                .hasSize(2);
        // A node that meets itself is not a failure, however often an attacker makes it look so.
        assertThat(AttackFixture.failures(node)).isEmpty();
        AttackFixture.assertUntouched(node);
        fixture.assertServes(node);
    }

    @Test
    void replayedResponseIsRefused() {
        LocalNode node = fixture.node("a");
        RawPeer attacker = fixture.attacker();
        RawConnection first = attacker.dial(AttackFixture.address(node));
        // HELLO with CHALLENGE, then RESPONSE: the node has accepted the signature when it sends OK.
        RawHandshake genuine = new RawHandshake(first, fixture.handshakes("mallory"), System::currentTimeMillis, 2);
        int helloChallengeResponse = 2 + 1 + 1 + 2 + 6 + 32 + 2 + 41 + 2 + 65;
        await().atMost(AWAIT_TIMEOUT).until(() -> first.receivedMessages().length > helloChallengeResponse);
        assertThat(first.refusal()).isEmpty();
        List<byte[]> recorded = List.copyOf(genuine.sent);
        assertThat(recorded).hasSize(2);
        first.close();

        RawConnection second = attacker.dial(AttackFixture.address(node));
        recorded.forEach(second::send);

        fixture.awaitRefusals(node, AuthFailure.SIGNATURE_INVALID, 1);
        await().atMost(AWAIT_TIMEOUT).until(second::isClosed);
        await().untilAsserted(() -> assertThat(second.refusal()).contains(AuthFailure.SIGNATURE_INVALID));
        AttackFixture.assertUntouched(node);
        fixture.assertServes(node);
    }

    @Test
    void anyLostPacketOfTheHandshakeDelaysTheLinkAndFailsNothing() {
        LocalNode node = fixture.node("a");
        List<LocalNode> clients = new ArrayList<>();
        AtomicInteger lost = new AtomicInteger();
        for (int packet = 0; packet < 14; packet++) {
            int unlucky = packet;
            UdpRelay relay = fixture.relay(AttackFixture.address(node), (toServer, number, datagram) -> {
                if (number == unlucky) {
                    lost.incrementAndGet();
                }
                return number == unlucky;
            });
            clients.add(fixture.node("c" + packet, relay.address()));
        }

        await().atMost(AWAIT_TIMEOUT)
                .until(() -> lost.get() == 14
                        && clients.stream()
                                .noneMatch(client -> client.activePeers().isEmpty())
                        && node.p2p.authentication().orElseThrow().incoming().ok() >= 14);

        clients.forEach(client -> assertThat(AttackFixture.failures(client)).isEmpty());
        assertThat(AttackFixture.failures(node)).isEmpty();
        assertThat(fixture.warnings()).isEmpty();
    }

    /** Relays authentication streams between the node that dials {@code front} and the server {@code back} dials. */
    private static PeerAddress relay(RawPeer front, RawPeer back, PeerAddress server) {
        return front.listen(victim -> {
            RawConnection target = back.dial(server);
            victim.onReceived(target::send);
            target.onReceived(victim::send);
        });
    }

    private void assertBothRefuseTheSignature(LocalNode server, LocalNode client) {
        fixture.awaitRefusals(server, AuthFailure.SIGNATURE_INVALID, 1);
        fixture.awaitRefusals(client, AuthFailure.SIGNATURE_INVALID, 1);
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            List<String> own = fixture.warnings().stream()
                    .filter(line -> line.contains("reason=signature_invalid byPeer=false"))
                    .toList();
            assertThat(own).anyMatch(line -> line.contains("incoming=true") && line.contains("peer=" + client.name));
            assertThat(own).anyMatch(line -> line.contains("incoming=false") && line.contains("peer=" + server.name));
        });
        AttackFixture.assertUntouched(server);
        AttackFixture.assertUntouched(client);
        fixture.assertServes(server);
    }

    /** As when one SSL bundle is rolled out to a whole cluster, and one of its nodes is not to be trusted. */
    private static TestCertificate certificateOf(LocalNode node) throws IOException, GeneralSecurityException {
        Path files = AttackFixture.directory(node).resolve("quic");
        X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(Files.readAllBytes(files.resolve("node.crt"))));
        String pem = Files.readString(files.resolve("node.key")).replaceAll("-----[^-]+-----|\\s", "");
        return new TestCertificate(
                KeyFactory.getInstance("EC")
                        .generatePrivate(
                                new PKCS8EncodedKeySpec(Base64.getDecoder().decode(pem))),
                certificate);
    }
}
