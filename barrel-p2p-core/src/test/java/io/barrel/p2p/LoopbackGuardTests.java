package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.discovery.DnsDiscovery;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.runtime.engine.SpringTestNode;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.TrustMode;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.LogCapture;
import io.barrel.testsupport.Requires;
import io.barrel.testsupport.node.PatientNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node without a secret. None of these tests dials an address that is not loopback. */
class LoopbackGuardTests extends LocalNodesTest {

    private static final String ELSEWHERE = "192.0.2.7";

    private static final DiscoveryBackend TABLE = new DiscoveryBackend() {
        @Override
        public String name() {
            return "table";
        }

        @Override
        public List<Contact> contacts() {
            return List.of();
        }
    };

    static Stream<Arguments> beyondTheHost() {
        return Stream.of(
                setting("bind-address is 0.0.0.0", node -> node.bindAddress("0.0.0.0")),
                setting("bind-address is ::", node -> node.bindAddress("::")),
                setting("advertise-address is " + ELSEWHERE, node -> node.advertiseHost(ELSEWHERE)),
                setting(ELSEWHERE + ":1", node -> node.contactNodes(List.of("localhost:1", ELSEWHERE + ":1"))),
                setting("b@" + ELSEWHERE, node -> node.contactNodes(List.of("b@" + ELSEWHERE + ":1"))),
                setting(
                        "dns:" + ELSEWHERE,
                        node -> node.discovery(List.of(new DnsDiscovery(List.of(new ContactSpec.Dns(ELSEWHERE, 1)))))),
                setting("backend 'table'", node -> node.discovery(List.of(TABLE))));
    }

    private static Arguments setting(String named, UnaryOperator<BarrelP2pConfig.Builder> setting) {
        return arguments(named, setting);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("beyondTheHost")
    void settingThatReachesBeyondTheHostFailsTheStart(String named, UnaryOperator<BarrelP2pConfig.Builder> setting) {
        assertRefused(named, setting);
        assertThat(base).isEmptyDirectory();
    }

    @Test
    void topologyFileWithAnotherHostFailsTheStart() throws IOException {
        Path topology = Files.writeString(base.resolve("topology"), "127.0.0.1:1\n" + ELSEWHERE + ":1\n");

        assertRefused(ELSEWHERE, node -> node.discovery(List.of(new StaticDiscovery(topology, 0))));
    }

    @Test
    void nodesOfOneHostNeedNoCookie() {
        try (LogCapture log = new LogCapture("io.barrel.p2p.NodeAssembly")) {
            LocalNode a = startUnbound("a", this::sharingADirectory);
            LocalNode b = startUnbound("b", this::sharingADirectory);
            startUnbound("c", node -> node.contactNodes(List.of(a.contact().replace("127.0.0.1", "localhost"))));

            awaitAll();
            assertThat(b.contact()).contains("127.0.0.1:");
            assertThat(log.messages()).hasSize(3).allMatch(line -> line.contains("loopback only"));
        }
    }

    @Test
    @Requires(HostFeature.LOOPBACK_RANGE)
    void nodeListensAtTheLoopbackAddressOfItsSeedNodes() {
        assertThat(startUnbound("a", node -> node.contactNodes(List.of("127.0.1.1:1")))
                        .contact())
                .contains("127.0.1.1:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"\"", "'barrel_p2p'", "barrel_p2p\r", "choose-a-secret-of-your-own"})
    void cookieThatAnybodyKnowsIsNoSecret(String cookie) {
        assertRefused(
                "bind-address", node -> PatientNodes.configure(node, cookie).bindAddress("0.0.0.0"));
    }

    @Test
    void testStaysOnLoopbackWhateverItsSettingsSay() {
        LocalNode node = start(
                "a",
                builder -> builder.bindAddress("0.0.0.0")
                        .advertiseHost(ELSEWHERE)
                        .discovery(List.of(TABLE))
                        .with(SpringTestNode.INSTANCE));

        assertThat(node.contact()).contains("127.0.0.1:");
    }

    @Test
    void strictNodeAndNodeWithASecretReachBeyondTheHost() {
        UnaryOperator<BarrelP2pConfig.Builder> beyond = node -> node.advertiseHost(ELSEWHERE);
        LocalNode strict = start(
                "strict",
                node -> beyond.apply(node)
                        .auth(PatientNodes.auth().trustMode(TrustMode.STRICT).build()));
        LocalNode moving = start(
                "moving",
                node -> beyond.apply(node)
                        .auth(PatientNodes.auth()
                                .cookie(Cookie.of("a secret"))
                                .previousCookies(List.of(Cookie.PLACEHOLDER))
                                .build()));

        assertThat(List.of(strict.contact(), moving.contact())).allMatch(contact -> contact.contains(ELSEWHERE));
    }

    @ParameterizedTest
    @ValueSource(strings = {ELSEWHERE + ":1\n", "127.0.0.1:1\nhost 0123456789abcdef\n"})
    @Requires(HostFeature.PROC_FILE_SYSTEM)
    void fileOfAnotherHostFailsTheStart(String address) throws IOException {
        Path file = endpointFile(address);

        assertRefused(file.toString(), this::sharingADirectory);
        assertThat(base.resolve("shared").toFile().list()).containsExactly("far@far.endpoint");
    }

    @Test
    void fileThatNobodyRenewsIsIgnored() throws IOException {
        Files.setLastModifiedTime(
                endpointFile("127.0.0.1:1\nhost 0123456789abcdef\n"),
                FileTime.from(Instant.now().minus(Duration.ofHours(1))));

        assertThat(startUnbound("a", this::sharingADirectory).contact()).contains("127.0.0.1:");
    }

    private Path endpointFile(String address) throws IOException {
        return Files.writeString(
                Files.createDirectory(base.resolve("shared")).resolve("far@far.endpoint"),
                "barrel-p2p endpoint 1\nnode far@far\naddress " + address);
    }

    private BarrelP2pConfig.Builder sharingADirectory(BarrelP2pConfig.Builder node) {
        return node.discovery(List.of(new FileDiscovery(base.resolve("shared"))));
    }

    private LocalNode startUnbound(String name, UnaryOperator<BarrelP2pConfig.Builder> setting) {
        return start(name, node -> setting.apply(node.bindAddress(null)));
    }

    private void assertRefused(String named, UnaryOperator<BarrelP2pConfig.Builder> setting) {
        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(() -> startUnbound("a", setting))
                .withMessageContainingAll("barrel.p2p.cookie", named)
                .matches(refusal -> refusal.kind() == NodeStartException.Kind.UNSAFE_CONFIGURATION)
                .matches(refusal -> refusal.remedy().contains("/dev/urandom"));
    }
}
