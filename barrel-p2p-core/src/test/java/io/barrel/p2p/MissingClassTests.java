package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.node.PatientNodes;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose class loader does not find one class. */
class MissingClassTests extends LocalNodesTest {

    @ParameterizedTest
    @CsvSource({
        "io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.V3TBSCertificateGenerator, target/classes",
        "io.netty.channel.WriteBufferWaterMark, .jar"
    })
    void startFailsWithTheJarAndLeavesNothingOpen(String hidden, String location) throws Exception {
        try (Hiding loader = new Hiding(hidden)) {
            assertThatThrownBy(() -> loader.start(base, List.of()))
                    .cause()
                    .hasMessageContainingAll("A class is missing or incompatible", hidden, location)
                    .extracting("kind")
                    .hasToString("INCOMPATIBLE_LIBRARY");
        }
        assertThat(start("lacking").p2p.node()).isPresent();
    }

    /** Needed in a step of the handshake, a listener of a future, a handler of a stream, and a task of a connection. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.barrel.p2p.internal.shaded.bouncycastle.crypto.signers.Ed25519Signer",
                "io.barrel.p2p.internal.io.quic.FrameReader",
                "io.barrel.p2p.internal.io.quic.StreamPreamble",
                "io.barrel.p2p.internal.io.quic.Authentication",
                "io.barrel.p2p.internal.node.NodeFrames"
            })
    @Tag("long")
    @Tag("extended")
    void classThatOnlyALinkNeedsStopsTheNode(String hidden) throws Exception {
        LocalNode other = start("other");
        try (Hiding loader = new Hiding(hidden);
                AutoCloseable lacking = loader.start(base, List.of(other.contact()))) {
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(((Supplier<?>) lacking).get())
                            .asString()
                            .contains("NoClassDefFoundError", hidden));
        }
    }

    /** Runs in the other class loader. Supplies the failure of its node. */
    public static final class Program implements AutoCloseable, Supplier<String> {

        private final BarrelP2p node;

        public Program(Path base, List<String> contacts) {
            node = BarrelP2p.create(PatientNodes.builder()
                    .nodeName(NodeId.of("lacking@test"))
                    .dataDir(base.resolve("lacking"))
                    .contactNodes(contacts)
                    .build());
            node.start();
        }

        @Override
        public String get() {
            return node.node().isPresent()
                    ? "runs"
                    : node.failure().map(NodeFailure::problem).orElse("stopped");
        }

        @Override
        public void close() {
            node.close();
        }
    }

    /** Reloads the core, and shares the libraries of the test. */
    private static final class Hiding extends URLClassLoader {

        private final String hidden;

        Hiding(String hidden) {
            super(new URL[] {location(BarrelP2p.class), location(Program.class)}, Hiding.class.getClassLoader());
            this.hidden = hidden;
        }

        private static URL location(Class<?> type) {
            return type.getProtectionDomain().getCodeSource().getLocation();
        }

        AutoCloseable start(Path base, List<String> contacts) throws ReflectiveOperationException {
            return (AutoCloseable)
                    loadClass(Program.class.getName()).getConstructors()[0].newInstance(base, contacts);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals(hidden)) {
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith("io.barrel.") || name.startsWith("io.barrel.p2p.internal.shaded.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }
}
