package io.barrel.p2p.internal.io.keys;

import static io.barrel.p2p.internal.io.disk.DirectoryAssertions.assertNothingIsOpenToOthers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NodeStartException.Kind;
import io.barrel.p2p.internal.io.disk.DirectoryAssertions;
import io.barrel.p2p.internal.io.disk.FastTempDir;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.internal.protocol.handshake.PinChange;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.TrustStoreFullException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.LogCapture;
import io.barrel.testsupport.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTrustStoreTests {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final NodeId ORDERS = NodeId.of("orders@host-1");
    private static final NodeId BILLING = NodeId.of("billing@host-2");
    private static final NodeId SHOUTING = NodeId.of("ORDERS@HOST-1");

    @TempDir(factory = FastTempDir.class)
    Path data;

    private Path trusted = Path.of("");

    @BeforeEach
    void directory() {
        trusted = data.resolve("keys/trusted");
    }

    private static Clock at(int seconds) {
        return Clock.fixed(NOW.plusSeconds(seconds), ZoneOffset.UTC);
    }

    private FileTrustStore open(int seconds) {
        return FileTrustStore.open(trusted, 10, at(seconds));
    }

    private static PublicKey key(int fill) {
        byte[] raw = new byte[PublicKey.LENGTH];
        Arrays.fill(raw, (byte) fill);
        return NodeIdentity.ofSeed(raw).publicKey();
    }

    private void refuses(String problem, String remedy) {
        NodeStartException refused = catchThrowableOfType(NodeStartException.class, () -> open(9));
        assertThat(refused).isNotNull().hasMessageContaining(problem).message().endsWith(".");
        assertThat(refused.kind()).isEqualTo(Kind.UNREADABLE_FILE);
        assertThat(refused.remedy()).contains(remedy).endsWith(".");
    }

    @Test
    void nextKeyOutlivesTheStoreAndChangesNothingElse() {
        Pin pin = open(0).pin(ORDERS, key(1), Pin.Source.OPERATOR);
        open(1).pinNext(ORDERS, key(2));

        FileTrustStore store = open(2);
        assertThat(store.pins()).containsExactly(pin.withNextKey(key(2)));
        store.seen(ORDERS);
        store.apply(new PinChange(ORDERS, key(1), key(1), List.of(), NOW.plusSeconds(1)));
        assertThat(open(3).find(ORDERS).map(Pin::nextKey)).contains(key(2));
    }

    @Test
    void nextKeyEndsWithItsPin() {
        List<Consumer<FileTrustStore>> changes = List.of(
                store -> store.pin(ORDERS, key(1), Pin.Source.OPERATOR),
                store -> store.apply(new PinChange(ORDERS, key(2), key(1), List.of(), NOW)),
                store -> store.remove(ORDERS));
        for (Consumer<FileTrustStore> change : changes) {
            FileTrustStore store = open(0);
            store.pin(ORDERS, key(1), Pin.Source.OPERATOR);
            store.pinNext(ORDERS, key(2));
            change.accept(store);
            assertThat(store.find(ORDERS).map(Pin::nextKey)).isEmpty();
            assertThat(trusted).isDirectoryNotContaining("glob:**.successor");
        }
        assertThat(catchThrowableOfType(IllegalStateException.class, () -> open(1).pinNext(ORDERS, key(2))))
                .hasMessageContaining("Pin the present key");
    }

    @Test
    void pinsOutliveTheStore() throws IOException {
        Pin pin = open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        Pin newer = open(1).pin(BILLING, key(2), Pin.Source.OPERATOR);
        FileTrustStore store = open(2);
        assertThat(pin).isEqualTo(new Pin(ORDERS, key(1), NOW, null, Pin.Source.TOFU));
        assertThat(store.find(ORDERS)).hasValue(pin);
        assertThat(store.pins()).containsExactly(newer, pin);
        assertThat(trusted.resolve("orders@host-1.pub")).hasBinaryContent(key(1).bytes());
        assertNothingIsOpenToOthers(data.resolve("keys"));
    }

    @Test
    void pinsOfAbsentNodesStayUntilTheStoreIsFull() {
        FileTrustStore store = FileTrustStore.open(trusted, 301, at(0), new SecureFiles(), 32);
        PublicKey key = key(1);
        for (int i = 0; i < 300; i++) {
            store.pin(NodeId.of("pod-" + i + "@host"), key, Pin.Source.TOFU);
        }

        store.prune(new AliveMembers(List.of(NodeId.of("self@host"), ORDERS)));

        assertThat(store.size()).isEqualTo(300);
    }

    @Test
    void fullStoreDropsTheLeastRecentlySeenFirstUsePinOfAnAbsentNodeAndWarns() {
        List<Pin> kept = new ArrayList<>(List.of(
                open(0).pin(ORDERS, key(1), Pin.Source.TOFU),
                open(0).pin(BILLING, key(1), Pin.Source.OPERATOR),
                open(0).pin(SHOUTING, key(1), Pin.Source.SUCCESSION)));
        open(1).pin(NodeId.of("old@host"), key(1), Pin.Source.TOFU);
        kept.add(open(2).pin(NodeId.of("new@host"), key(1), Pin.Source.TOFU));

        try (LogCapture log = new LogCapture("io.barrel.p2p.security.FileTrustStore")) {
            FileTrustStore.open(trusted, 5, at(3)).prune(new AliveMembers(List.of(ORDERS)));

            assertThat(log.warnings()).singleElement().asString().contains("old@host", "barrel.p2p.auth.max-pins");
        }
        assertThat(open(4).pins()).containsExactlyInAnyOrderElementsOf(kept);
    }

    private record AliveMembers(List<NodeId> nodes) implements Roster {

        @Override
        public List<Member> members() {
            return nodes.stream()
                    .map(node -> new Member(
                            node, 1, MemberStatus.ALIVE, new PeerAddress("host", 1), Map.of(), NOW, null, null, null))
                    .toList();
        }

        @Override
        public int count(MemberStatus status) {
            return status == MemberStatus.ALIVE ? nodes.size() : 0;
        }

        @Override
        public Optional<Member> member(NodeId node) {
            return members().stream()
                    .filter(member -> member.node().equals(node))
                    .findAny();
        }

        @Override
        public List<Suspicion> suspicions() {
            return List.of();
        }
    }

    @Test
    void newPinsAreAppendedToALongIndexThatIsCompactedPeriodically() throws IOException {
        FileTrustStore store = FileTrustStore.open(trusted, 10, at(0), new SecureFiles(), 2);
        List<Boolean> kept = new ArrayList<>();
        byte[] before = {};
        for (int i = 0; i < 7; i++) {
            store.pin(NodeId.of("node-" + (9 - i) + "@host"), key(i), Pin.Source.TOFU);
            byte[] index = Files.readAllBytes(trusted.resolve("index"));
            kept.add(before.length > 0 && Arrays.equals(before, Arrays.copyOf(index, before.length)));
            before = index;
        }
        assertThat(kept).containsExactly(false, false, true, true, false, true, true);
        assertThat(open(1).pins()).isEqualTo(store.pins());
    }

    @Test
    void indexThatSomebodyChangedIsReplaced() throws IOException {
        FileTrustStore store = FileTrustStore.open(trusted, 10, at(0), new SecureFiles(), 0);
        store.pin(ORDERS, key(1), Pin.Source.TOFU);
        Files.writeString(trusted.resolve("index"), "not ended", StandardOpenOption.APPEND);
        store.pin(BILLING, key(2), Pin.Source.TOFU);
        Files.delete(trusted.resolve("index"));
        store.pin(SHOUTING, key(3), Pin.Source.TOFU);
        assertThat(open(1).pins()).isEqualTo(store.pins()).hasSize(3);
    }

    @Test
    void aRemovedPinIsGone() {
        open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        FileTrustStore store = open(1);
        assertThat(store.remove(ORDERS)).isTrue();
        assertThat(store.remove(ORDERS)).isFalse();
        assertThat(store.find(ORDERS)).isEmpty();
        assertThat(trusted.resolve("orders@host-1.pub")).doesNotExist();
        assertThat(open(2).pins()).isEmpty();
    }

    @Test
    void aNewKeyReplacesTheOldOne() {
        open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        open(1).pin(ORDERS, key(2), Pin.Source.OPERATOR);
        assertThat(open(2).pins())
                .containsExactly(new Pin(
                        ORDERS,
                        key(2),
                        NOW.plusSeconds(1),
                        null,
                        Pin.Source.OPERATOR,
                        List.of(key(1).fingerprint()),
                        NOW.plusSeconds(1)));
    }

    @Test
    void firstUseNeverReplacesAPin() {
        FileTrustStore store = open(0);
        assertThat(store.apply(new PinChange(ORDERS, key(1), null, List.of(), null)))
                .isTrue();
        assertThat(store.apply(new PinChange(ORDERS, key(2), null, List.of(), null)))
                .isFalse();
        assertThat(open(1).pins()).containsExactly(new Pin(ORDERS, key(1), NOW, null, Pin.Source.TOFU));
    }

    @Test
    void aSuccessorReplacesTheKeyItFollowed() {
        FileTrustStore store = open(0);
        store.apply(new PinChange(ORDERS, key(1), null, List.of(), null));
        PinChange change = new PinChange(ORDERS, key(3), key(1), List.of(key(2).fingerprint()), NOW.minusSeconds(5));
        assertThat(store.apply(change)).isTrue();
        Pin pin = new Pin(
                ORDERS,
                key(3),
                NOW,
                null,
                Pin.Source.SUCCESSION,
                List.of(key(1).fingerprint(), key(2).fingerprint()),
                NOW.minusSeconds(5));
        assertThat(open(1).pins()).containsExactly(pin);
        assertThat(store.apply(change)).as("asked by a second handshake").isTrue();
        assertThat(store.pins()).containsExactly(pin);
    }

    @Test
    void aSuccessorNeverReplacesAnotherPinThanTheOneItFollowed() {
        FileTrustStore store = open(0);
        PinChange change = new PinChange(ORDERS, key(3), key(1), List.of(), NOW);
        assertThat(store.apply(change)).as("the pin was removed meanwhile").isFalse();
        store.pin(ORDERS, key(2), Pin.Source.OPERATOR);
        assertThat(store.apply(change))
                .as("an operator pinned another key meanwhile")
                .isFalse();
        assertThat(open(1).pins()).extracting(Pin::publicKey).containsExactly(key(2));
    }

    @Test
    void onlyTheLastPredecessorsAreRemembered() {
        FileTrustStore store = open(0);
        for (int i = 0; i < 20; i++) {
            store.pin(ORDERS, key(i), Pin.Source.OPERATOR);
        }
        assertThat(open(1).pins().get(0).predecessors())
                .hasSize(16)
                .startsWith(key(3).fingerprint())
                .endsWith(key(18).fingerprint());
    }

    @Test
    void namesThatDifferInCaseOnlyHaveFilesOfTheirOwn() throws IOException {
        FileTrustStore store = open(0);
        store.pin(ORDERS, key(1), Pin.Source.TOFU);
        store.pin(SHOUTING, key(2), Pin.Source.TOFU);
        FileTrustStore again = open(1);
        assertThat(again.find(ORDERS)).map(Pin::publicKey).hasValue(key(1));
        assertThat(again.find(SHOUTING)).map(Pin::publicKey).hasValue(key(2));
        assertThat(DirectoryAssertions.tree(trusted)).hasSize(4);
        assertThat(again.remove(SHOUTING)).isTrue();
        assertThat(open(2).find(ORDERS)).isPresent();
    }

    @Test
    void whenANodeWasSeenIsWrittenWithTheNextChange() {
        FileTrustStore store = open(0);
        store.pin(ORDERS, key(1), Pin.Source.TOFU);
        store.seen(ORDERS);
        store.seen(BILLING);
        assertThat(store.find(ORDERS)).map(Pin::lastSeen).hasValue(NOW);
        assertThat(open(1).find(ORDERS).orElseThrow().lastSeen()).isNull();
        store.pin(BILLING, key(2), Pin.Source.TOFU);
        assertThat(open(1).find(ORDERS)).map(Pin::lastSeen).hasValue(NOW);
    }

    @Test
    void handshakeWhileItsKeyIsPinnedAgainCountsAsSeen() {
        // A change reads the clock after the old pin, and before it writes the new one.
        Queue<Runnable> meanwhile = new ArrayDeque<>();
        InstantSource time = () -> {
            Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
            return NOW;
        };
        FileTrustStore store = FileTrustStore.open(trusted, 10, time.withZone(ZoneOffset.UTC));
        store.pin(ORDERS, key(1), Pin.Source.TOFU);

        meanwhile.add(() -> store.seen(ORDERS));
        store.pin(ORDERS, key(1), Pin.Source.OPERATOR);
        assertThat(store.find(ORDERS)).map(Pin::lastSeen).hasValue(NOW);

        meanwhile.add(() -> store.seen(ORDERS));
        store.pin(ORDERS, key(2), Pin.Source.OPERATOR);
        assertThat(store.find(ORDERS).orElseThrow().lastSeen()).isNull();
    }

    @Test
    void theBoundHoldsForNewNamesOnly() {
        FileTrustStore store = FileTrustStore.open(trusted, 1, at(0));
        store.pin(ORDERS, key(1), Pin.Source.TOFU);
        store.pin(ORDERS, key(2), Pin.Source.TOFU);
        assertThatExceptionOfType(TrustStoreFullException.class)
                .isThrownBy(() -> store.pin(BILLING, key(3), Pin.Source.TOFU))
                .withMessageContaining("auth.max-pins=1");
        assertThat(store.size()).isEqualTo(1);
    }

    @Test
    void moreFilesThanTheBoundAreRefused() {
        open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        open(0).pin(BILLING, key(1), Pin.Source.TOFU);
        assertThatExceptionOfType(InvalidConfigurationException.class)
                .isThrownBy(() -> FileTrustStore.open(trusted, 1, at(0)))
                .withMessage(
                        "auth.max-pins=1 is less than the 2 pins in " + trusted + ": raise it, or delete files there");
    }

    @Test
    @Requires(HostFeature.CASE_SENSITIVE_FILE_NAMES)
    void aFileCopiedByHandIsAnOperatorsPin() throws IOException {
        open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        Files.write(trusted.resolve("billing@host-2.pub"), key(2).bytes());
        Files.write(trusted.resolve("ORDERS@HOST-1.pub"), key(3).bytes());
        FileTrustStore store = open(5);
        assertThat(store.find(BILLING))
                .hasValue(new Pin(BILLING, key(2), NOW.plusSeconds(5), null, Pin.Source.OPERATOR));
        assertThat(store.find(SHOUTING)).map(Pin::publicKey).hasValue(key(3));
        assertThat(trusted.resolve("ORDERS@HOST-1.pub")).doesNotExist();
        assertThat(open(6).pins()).isEqualTo(store.pins()).hasSize(3);
    }

    @Test
    void aHiddenFileIsNoPinAndIsLeftAlone() throws IOException {
        Pin pin = open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        Path attributes = Files.write(trusted.resolve("._orders@host-1.pub"), new byte[4096]);
        Path copy = Files.write(trusted.resolve(".billing@host-2.pub"), key(2).bytes());

        assertThat(open(5).pins()).containsExactly(pin);
        assertThat(attributes).exists();
        assertThat(copy).exists();
    }

    @Test
    void aFileReplacedByHandIsAnOperatorsPin() throws IOException {
        open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        Files.write(trusted.resolve("orders@host-1.pub"), key(2).bytes());
        assertThat(open(5).pins())
                .containsExactly(new Pin(ORDERS, key(2), NOW.plusSeconds(5), null, Pin.Source.OPERATOR));
    }

    @Test
    void aFileDeletedByHandIsNoPin() throws IOException {
        open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        Files.delete(trusted.resolve("orders@host-1.pub"));
        assertThat(open(1).pins()).isEmpty();
        assertThat(TrustIndex.parse(Files.readAllBytes(trusted.resolve("index"))))
                .isEmpty();
    }

    @Test
    void aDamagedKeyStopsTheStartRatherThanUnpinThePeer() throws IOException {
        open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        for (int size : new int[] {0, 31, 33}) {
            Files.write(trusted.resolve("orders@host-1.pub"), new byte[size]);
            refuses(
                    "The pinned key " + trusted.resolve("orders@host-1.pub")
                            + " cannot be used: an Ed25519 public key has 32 bytes, found " + size,
                    "Copy the peer's node.pub over it");
        }
        Files.write(trusted.resolve("orders@host-1.pub"), new byte[5000]);
        refuses("it holds more than 1024 bytes", "restore it");
    }

    @Test
    void fileWithoutANodeNameStopsTheStart() throws IOException {
        open(0).pin(SHOUTING, key(1), Pin.Source.TOFU);
        Files.delete(trusted.resolve("index"));
        refuses(
                "It is unclear which node the pinned key " + trusted.resolve(PinDirectory.fileName(SHOUTING)),
                "Rename it");
        Files.delete(trusted.resolve(PinDirectory.fileName(SHOUTING)));
        Files.write(trusted.resolve("host-1.pub"), key(1).bytes());
        refuses("It is unclear which node the pinned key " + trusted.resolve("host-1.pub"), "orders@host-1.pub");
    }

    @Test
    void aDamagedIndexStopsTheStartAndMayBeDeleted() throws IOException {
        open(0).pin(ORDERS, key(1), Pin.Source.TOFU);
        Files.write(trusted.resolve("index"), new byte[10]);
        refuses("The file " + trusted.resolve("index") + " is damaged: line 1 is cut off", "delete it");
        Files.delete(trusted.resolve("index"));
        assertThat(open(3).find(ORDERS))
                .hasValue(new Pin(ORDERS, key(1), NOW.plusSeconds(3), null, Pin.Source.OPERATOR));
    }

    @Test
    void otherFilesAreLeftAlone() throws IOException {
        open(0);
        Files.write(trusted.resolve("notes.txt"), new byte[3]);
        assertThat(open(0).pins()).isEmpty();
        assertThat(trusted.resolve("notes.txt")).exists();
    }

    @Test
    void pinsThatWereMadeWhileTheClockWasAheadAreRedated() {
        FileTrustStore ahead = open(3_600);
        ahead.pin(ORDERS, key(1), Pin.Source.OPERATOR);
        ahead.apply(new PinChange(BILLING, key(2), null, List.of(), NOW.plusSeconds(3_590)));

        FileTrustStore right = open(0);

        for (FileTrustStore store : List.of(right, open(60))) {
            assertThat(store.pins()).extracting(Pin::addedAt).containsOnly(NOW);
            assertThat(store.find(ORDERS).orElseThrow().followed()).isEqualTo(NOW);
            assertThat(store.find(BILLING).orElseThrow().followed()).isEqualTo(NOW.plusSeconds(3_590));
        }
    }
}
