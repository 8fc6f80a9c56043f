package io.barrel.p2p.internal.io.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.LogCapture;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class StaticDiscoveryTests {

    private static final Contact A = new Contact(NodeId.of("a@h1"), new PeerAddress("h1", 9_100));
    private static final Contact B = new Contact(null, new PeerAddress("h2", 9_101));

    @TempDir
    private Path directory;

    @AutoClose
    private final LogCapture log = new LogCapture(StaticDiscovery.class);

    @AutoClose
    private final LogCapture resolverLog = new LogCapture("io.barrel.p2p.discovery.ContactResolver");

    @Test
    void listComesBackInItsOrder() throws IOException {
        StaticDiscovery discovery = new StaticDiscovery(specs("h2:9101", "a@h1:9100"));

        assertThat(discovery.contacts()).containsExactly(B, A);
        assertThat(discovery.name()).isEqualTo("static");
    }

    @Test
    void announcesNothing() throws IOException {
        StaticDiscovery discovery = new StaticDiscovery(specs());
        discovery.announce(new Peer(NodeId.of("a@h1"), new PeerAddress("h1", 9_100)));
        discovery.withdraw(NodeId.of("a@h1"));

        assertThat(discovery.contacts()).isEmpty();
    }

    @Test
    void dnsNameInTheListIsResolved() throws IOException {
        StaticDiscovery discovery = new StaticDiscovery(specs("dns:localhost:9100"));

        assertThat(discovery.contacts()).isNotEmpty().allSatisfy(contact -> {
            assertThat(contact.node()).isNull();
            assertThat(contact.address().host()).isIn("127.0.0.1", "0:0:0:0:0:0:0:1");
            assertThat(contact.address().port()).isEqualTo(9_100);
        });
    }

    @Test
    void nameThatDoesNotResolveCostsOnlyItself() throws IOException {
        StaticDiscovery discovery = new StaticDiscovery(specs("dns:nobody.invalid:1", "h2:9101"));

        assertThat(discovery.contacts()).containsExactly(B);
        assertThat(discovery.contacts()).containsExactly(B);
        assertThat(resolverLog.messages(Level.INFO)).singleElement().asString().contains("nobody.invalid");
    }

    @Test
    void nothingLeftButNamesThatDoNotResolveIsAFailureThatNamesTheFirst() {
        StaticDiscovery discovery = new StaticDiscovery(specs("dns:nobody.invalid:1", "dns:noone.invalid:1"));

        assertThatIOException().isThrownBy(discovery::contacts).withMessageContaining("nobody.invalid");
        assertThat(resolverLog.messages(Level.INFO)).isEmpty();
    }

    @Test
    void topologyFileIsReadWithItsComments() throws IOException {
        StaticDiscovery discovery = topology("# ours\n\n  a@h1  # the first\r\nh2:9101\n");

        assertThat(discovery.contacts()).containsExactly(A, B);
    }

    @Test
    void topologyFileIsReadAgainAtEachLookUp() throws IOException {
        StaticDiscovery discovery = topology("a@h1\n");
        assertThat(discovery.contacts()).containsExactly(A);

        topology("h2:9101\n");

        assertThat(discovery.contacts()).containsExactly(B);
    }

    @Test
    void badLineIsNamedOnceAndSkipped() throws IOException {
        StaticDiscovery discovery = topology("a@h1\nnonsense\nh2:9101\n");

        assertThat(discovery.contacts()).containsExactly(A, B);
        assertThat(discovery.contacts()).containsExactly(A, B);
        assertThat(log.warnings())
                .singleElement()
                .asString()
                .startsWith(file() + ":2: contact 'nonsense' is not")
                .endsWith("this line is ignored");
    }

    @Test
    void lineFixedAndBrokenAgainIsNamedAgain() throws IOException {
        StaticDiscovery discovery = topology("nonsense\n");
        discovery.contacts();
        topology("a@h1\n");
        discovery.contacts();
        topology("nonsense\n");
        discovery.contacts();

        assertThat(log.warnings()).hasSize(2);
    }

    @Test
    void missingFileIsAFailureThatNamesIt() {
        StaticDiscovery discovery = new StaticDiscovery(file(), 9_100);

        assertThatIOException().isThrownBy(discovery::contacts).withMessageContaining(file().toString());
    }

    @Test
    void directoryInPlaceOfTheFileIsAFailure() throws IOException {
        Files.createDirectory(file());

        assertThatIOException()
                .isThrownBy(() -> new StaticDiscovery(file(), 1).contacts())
                .withMessageContaining("not a regular file");
    }

    @Test
    void hugeFileIsRefused() throws IOException {
        StaticDiscovery large = topology("h2:9101\n".repeat(10_000));
        assertThatIOException().isThrownBy(large::contacts).withMessageContaining("65536 bytes");

        StaticDiscovery many = topology("\n".repeat(1_025));
        assertThatIOException().isThrownBy(many::contacts).withMessageContaining("1024 lines");
    }

    @Test
    void topologyFileMayHaveAByteOrderMark() throws IOException {
        assertThat(topology("\uFEFFa@h1\r\n# Köln\r\nh2:9101\r\n").contacts()).containsExactly(A, B);
        assertThat(log.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, Köln", "UTF-16LE, Bonn", "UTF-16BE, Bonn", "windows-1252, Köln"})
    void fileInAnotherEncodingIsAFailureThatNamesTheFix(Charset charset, String comment) throws IOException {
        StaticDiscovery running = new StaticDiscovery(file(), 9_100);
        Files.writeString(file(), "a@h1\n# " + comment + "\n", charset);

        assertThatThrownBy(() -> new StaticDiscovery(file(), 9_100))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContainingAll("discovery.static.file", "save the file as UTF-8");
        assertThatIOException()
                .isThrownBy(running::contacts)
                .withMessageContainingAll(file().toString(), "save the file as UTF-8");
    }

    @Test
    void dnsNamesStayKnownWhileTheFileIsReadAgain() throws IOException {
        StaticDiscovery discovery = topology("dns:localhost:9100\n");
        discovery.report(contact -> {});
        Files.writeString(file(), "dns:localhost:9100\nh2:no-port\n");
        List<Boolean> meanwhile = new ArrayList<>();
        // The warning about the bad line is logged in the middle of the look-up.
        AppenderBase<ILoggingEvent> observer = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                meanwhile.add(discovery.hasDnsNames());
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(StaticDiscovery.class);
        observer.start();
        logger.addAppender(observer);
        try {
            discovery.report(contact -> {});
        } finally {
            logger.detachAppender(observer);
        }
        assertThat(meanwhile).containsExactly(true);

        Files.delete(file());
        assertThatIOException().isThrownBy(() -> discovery.report(contact -> {}));
        assertThat(discovery.hasDnsNames()).isFalse();
    }

    private Path file() {
        return directory.resolve("topology");
    }

    private StaticDiscovery topology(String text) throws IOException {
        Files.writeString(file(), text);
        return new StaticDiscovery(file(), 9_100);
    }

    private static List<ContactSpec> specs(String... texts) {
        return List.of(texts).stream().map(text -> ContactSpec.parse(text, 0)).toList();
    }
}
