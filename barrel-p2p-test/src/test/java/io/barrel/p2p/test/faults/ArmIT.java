package io.barrel.p2p.test.faults;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node on an emulated ARM processor, with the native libraries of QUIC and SQLite for it, and a node in this JVM. */
@Tag("pre-release")
@EnabledOnOs(architectures = "amd64")
@EnabledIfEnvironmentVariable(
        named = "ARM_JAVA",
        matches = ".+",
        disabledReason = "A JVM for ARM is needed: export ARM_JAVA=$(.ci/install-arm-jre)")
class ArmIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @ParameterizedTest
    @CsvSource({"INCUBATOR, netty-incubator-codec-quic", "NETTY, netty-codec-quic"})
    void nodeJoinsExchangesAMapAndRestartsFromItsStore(FaultsCodec codec, String library) {
        String[] expected = {"platform: aarch64 " + library + " ", "entries: {arm=aarch64, host=amd64}"};
        try (BarrelP2p host = start(codec, "host", directory, List.of())) {
            assertThat(map(host).put("host", System.getProperty("os.arch"))).succeedsWithin(AWAIT_TIMEOUT);

            String contact = host.node().orElseThrow().self().address().toString();
            assertThat(runOnArm(codec, "joined.log", contact)).contains(expected);

            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(map(host).get("arm")).hasValue("aarch64"));
        }

        // The other node has stopped, so only the disk has the entries.
        assertThat(runOnArm(codec, "alone.log")).contains(expected);
    }

    private String runOnArm(FaultsCodec codec, String log, String... contacts) {
        try (ChildProcess process = Command.of(Objects.requireNonNull(System.getenv("ARM_JAVA")))
                .args(Command.LIGHT_JVM)
                .args("-Xmx128m", codec.option(), "-Dlogback.configurationFile=logback-node.xml")
                .args("-cp", System.getProperty("java.class.path"), Main.class.getName(), directory.toString())
                .args(contacts)
                .start(directory.resolve(log))) {
            assertThat(process.awaitExit()).as(process::output).isZero();
            return process.output();
        }
    }

    private static BarrelP2p start(FaultsCodec codec, String name, Path directory, List<String> contacts) {
        BarrelP2p node = codec.create(BarrelP2pConfig.builder()
                .nodeName(NodeId.of(name + "@faults"))
                .bindAddress("127.0.0.1")
                .dataDir(directory.resolve(name))
                .contactNodes(contacts)
                // The node that restarts alone would wait for the other, which stops last.
                .with(StartConfig.builder().forceStart(contacts.isEmpty()).build())
                // Under emulation, loading classes can keep a node silent for seconds.
                .link(LinkConfig.builder().idleTimeout(AWAIT_TIMEOUT).build())
                .auth(AuthConfig.builder()
                        .cookie(Cookie.of("the cookie of two processors"))
                        .build())
                .build());
        node.start();
        return node;
    }

    private static ReplicatedMap<String, String> map(BarrelP2p node) {
        return node.maps().map("architectures", MapFormat.TEXT, MapFormat.TEXT);
    }

    /** Prints its platform and its entries, and stops. With a contact, it first writes an entry of its own. */
    static final class Main {

        private Main() {}

        /** Arguments: the directory of the test, and the contacts. */
        public static void main(String[] arguments) {
            String architecture = System.getProperty("os.arch");
            List<String> contacts = List.of(arguments).subList(1, arguments.length);
            try (BarrelP2p node = start(FaultsCodec.configured(), "arm", Path.of(arguments[0]), contacts)) {
                System.out.println("platform: " + architecture + " "
                        + node.node().orElseThrow().quicCodec());
                ReplicatedMap<String, String> map = map(node);
                if (!contacts.isEmpty()) {
                    map.put("arm", architecture).toCompletableFuture().join();
                }
                assertThat(node.synchronization().whenSynchronized()).succeedsWithin(LONG_AWAIT_TIMEOUT);
                await().atMost(LONG_AWAIT_TIMEOUT).until(() -> map.size() == 2);
                System.out.println("entries: " + new TreeMap<>(map.snapshot()));
            }
        }
    }
}
