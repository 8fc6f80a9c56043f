package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.backup.BackupException;
import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapStatus;
import io.barrel.p2p.revocation.Revocation;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.security.AuthStatus;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.TrustMode;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.Release;
import io.barrel.testsupport.node.PatientNodes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories that three nodes of each release wrote, and their backups and exports. */
@Tag("long")
class ReleasedDataTests {

    private static final NodeId N1 = NodeId.of("n1@released");
    private static final NodeId N2 = NodeId.of("n2@released");
    private static final NodeId N3 = NodeId.of("n3@released");

    private static final Instant BOB_IS_DUE = Instant.parse("2036-06-15T12:30:00.250Z");

    @TempDir
    Path base;

    private final List<BarrelP2p> nodes = new ArrayList<>();
    private final List<P2pEvent> events = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(BarrelP2p::close);
    }

    /** The first rotated its identity and certificate, and revoked the third; the second rotated its identity later. */
    @Nested
    class Of99ba390 {

        private static final String KEY1 = "4824045a7d4ef1c0134f937cbd2b22774f2f0bb564fe55a0b1660fbdc0217148";
        private static final String KEY1_BEFORE = "701515d7a45c044a25a6f44117a3741504bf221326c194bdf35d57fb312c30a6";
        private static final String KEY2 = "a6138c88fd90d2457e158a452f020ca530cf1803db59685308c6570bbaddffd6";
        private static final String KEY2_BEFORE = "b7732059b3e351ad736e9dd74b431d74adee9d83d0cc347f6dfd204cb2852d69";
        private static final String KEY3 = "53487f5668dda5728552d82b421c9b7fabd4797d83f4aaa06847e62b0280264e";

        @BeforeEach
        void unpack() throws IOException {
            Release.unpackData("99ba390", base);
        }

        @Test
        void identitiesPinsRevocationsAndIncarnationsArePreserved() {
            BarrelP2p n1 = start(N1);
            assertThat(n1.node().orElseThrow().fingerprint()).isEqualTo(KEY1);
            assertThat(n1.node().orElseThrow().incarnation()).isGreaterThan(117_805_193_135_980_544L);
            assertThat(n1.authentication().map(AuthStatus::certificate))
                    .hasValueSatisfying(certificate ->
                            assertThat(certificate.notBefore()).isEqualTo(Instant.parse("2026-12-17T03:30:04Z")));
            assertThat(pins(n1)).containsExactlyInAnyOrder(N2 + " " + KEY2_BEFORE + " TOFU", N3 + " " + KEY3 + " TOFU");
            assertThat(n1.revocations().all()).singleElement().satisfies(revocation -> {
                assertThat(revocation.node()).isEqualTo(N3);
                assertThat(revocation.keys()).containsExactly(KEY3);
                assertThat(revocation.reason()).isEqualTo("lost laptop");
                assertThat(revocation.effect()).isEqualTo(Revocation.Effect.IN_FORCE);
            });
            assertThat(n1.revocations().isRevoked(N3)).isTrue();

            BarrelP2p n2 = start(N2);
            assertThat(n2.node().orElseThrow().fingerprint()).isEqualTo(KEY2);
            assertThat(pins(n2)).containsExactlyInAnyOrder(N1 + " " + KEY1 + " SUCCESSION", N3 + " " + KEY3 + " TOFU");
            assertThat(n2.trustStore().find(N1).map(Pin::predecessors)).hasValue(List.of(KEY1_BEFORE));
            assertThat(n2.revocations().all()).isEmpty();

            // The backups too.
            assertThat(n1.keyRotation().rollbackIdentity().fingerprint()).isEqualTo(KEY1_BEFORE);
        }

        @Test
        void nodesReconnect() {
            BarrelP2p n1 = start(N1);
            BarrelP2p n2 = start(N2, contact(n1));
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> nodes.stream().allMatch(node -> node.roster().count(MemberStatus.ALIVE) == 2));
            assertThat(pins(n1)).contains(N2 + " " + KEY2 + " SUCCESSION");
            await().atMost(AWAIT_TIMEOUT).until(() -> n2.revocations().isRevoked(N3));

            start(N3, contact(n1));
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> events.stream()
                            .anyMatch(event -> event instanceof AuthenticationFailed failed
                                    && failed.reason() == AuthFailure.REVOKED));
        }

        private BarrelP2p start(NodeId name, String... contacts) {
            return launch(
                    name,
                    new QuicRuntime(),
                    PatientNodes.builder()
                            .clusterName("sample")
                            .contactNodes(List.of(contacts))
                            .auth(PatientNodes.auth()
                                    .cookie(Cookie.of("released"))
                                    .revokers(List.of(KEY1))
                                    .build()));
        }
    }

    /** The nodes wrote maps, reminders and job runs in store format 1, and stopped on 2026-12-26 at 05:34 UTC. */
    @Nested
    class OfE3651f1 {

        private static final Map<NodeId, String> KEYS = Map.of(
                N1, "5817896000f3cf5919b10dc39d4818677a122195ef03153c48a2d5a5067dee97",
                N2, "04cf654b0290305c48f65ce212fb5004f92f9ecfe1bd6ac82c157773d28bb607",
                N3, "b20a52da65ab1c42439173574abef7eaf5d042251436dca7a85d439ac8dfff03");

        /** Within the 7 days for which a job that no node has is kept. */
        private static final Instant NEXT_DAY = Instant.parse("2026-12-27T00:00:00Z");

        @BeforeEach
        void unpack() throws IOException {
            Release.unpackData("e3651f1", base);
        }

        @ParameterizedTest
        @ValueSource(strings = {"n1@released", "n2@released", "n3@released"})
        void eachDirectoryAloneHasEverything(String name) {
            NodeId self = NodeId.of(name);
            BarrelP2p node = start(self, new SkippingClock(NEXT_DAY));

            assertKeyAndPins(node, self, KEYS);
            await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
                assertMaps(node);
                assertRemindersAndJob(node);
            });
            assertThat(node.store().damaged()).isEmpty();
            assertThat(node.store().problem()).isEmpty();
        }

        private static void assertMaps(BarrelP2p node) {
            assertThat(node.maps().maps()).extracting(MapStatus::name).containsExactly("flags", "prices");
            assertFlagsAndPrices(node, Map.of());
        }

        private static void assertRemindersAndJob(BarrelP2p node) {
            assertThat(node.reminders().topics()).containsExactlyInAnyOrder("renewals", "trial-ends");
            assertTrialsAndRenewal(node, "2026-12-26T05:34:47.061Z n3@released 1 ok");
            assertReport(node, "2026-12-26T05:34:50Z", "2026-12-26T05:34:55Z");
        }

        @ParameterizedTest
        @ValueSource(strings = {"n1", "n2", "n3"})
        void tombstoneIsRead(String name) {
            NodeRuntime runtime = new WallClockRuntime(new SkippingClock(NEXT_DAY));
            EntryStore store = runtime.store(base.resolve(name).resolve("data"));
            try {
                assertThat(store.load().entries().values().stream().flatMap(List::stream))
                        .anyMatch(entry -> entry.isTombstone()
                                && entry.key().toStringUtf8().equals("flags\0gone"));
            } finally {
                store.close();
            }
        }

        @Test
        void valueKeepsItsTimeToLive() {
            SkippingClock clock = new SkippingClock(Instant.parse("2036-12-23T05:30:00Z"));
            BarrelP2p node = start(N1, clock);
            await().atMost(AWAIT_TIMEOUT).until(() -> snapshot(node, "prices").containsKey("offer"));

            node.stop();
            clock.skip(Duration.ofMinutes(5));
            node.start();

            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> snapshot(node, "prices"), Map.of("tea", "120", "empty", "")::equals);
        }

        @Test
        void reminderKeepsItsThreeAttempts() {
            SkippingClock clock = new SkippingClock(BOB_IS_DUE.plus(Duration.ofHours(5)));
            BarrelP2p node = start(N2, clock);
            List<Integer> attempts = new CopyOnWriteArrayList<>();
            node.reminders().handle("trial-ends", occurrence -> {
                if (occurrence.scheduledFor().equals(BOB_IS_DUE)) {
                    attempts.add(occurrence.attempt());
                    throw new IllegalStateException("no mail server");
                }
            });

            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> node.reminders()
                            .find("trial-ends", "bob")
                            .filter(ReminderStatus::isFailed)
                            .isPresent());
            assertThat(attempts).containsExactly(1, 2, 3);
        }

        @Test
        void reminderIsNotFiredMoreThanItsSixHoursLate() {
            BarrelP2p node = start(N2, new SkippingClock(BOB_IS_DUE.plus(Duration.ofMinutes(361))));
            List<Instant> fired = new CopyOnWriteArrayList<>();
            node.reminders().handle("trial-ends", occurrence -> fired.add(occurrence.scheduledFor()));

            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> !fired.isEmpty()
                            && node.reminders().status("trial-ends").waiting() == 0);
            assertThat(fired).containsExactly(Instant.parse("2036-01-01T00:00:00Z"));
        }
    }

    /** The nodes stopped on 2026-12-28 at 07:55 UTC. */
    @Nested
    class Of1538250 extends WithExports {

        private static final Map<NodeId, String> KEYS = Map.of(
                N1, "5a5c33d5c85cf8799abe3cc862e80f061c347e79b66a6657acd606f342e5296e",
                N2, "7eb5de18beeab3922f559050db2c2373fb741d8be7c857e8edbea70a880d45ff",
                N3, "80d64d561c0e6061e5aabf7edd0cc5cc82bb2ad5b5d6f1be78560b85abb5299b");

        Of1538250() {
            super("1538250", "2026-12-28T07:55:29.216Z", "2026-12-28T07:55:35Z", "2026-12-28T07:55:41.115Z");
        }

        @Override
        void assertKeys(BarrelP2p node, NodeId self) {
            assertKeyAndPins(node, self, KEYS);
        }

        @ParameterizedTest
        @ValueSource(strings = {"export.jsonl", "export-removals.jsonl"})
        void exportIsImported(String file) throws IOException {
            assertImports(startNewBeside(file), file, entries(file));
        }
    }

    /** The nodes stopped on 2026-12-30 at 12:50 UTC. */
    @Nested
    class Of3bbcb1f extends WithLaterChanges {

        private static final Keys KEYS = new Keys(
                "cf9252bc9fbd01ba1e04882ee5c270de27af16b2c2663ddf4d23b2e9c0fbdd64",
                "0e351a093cd1f94b9494ed2c935afd4c364def54e5e04e75ac769026fbba40d6",
                "977a50969b9d9f1e8938727e9c12592da444581d43794fcb569cce56d825d87d",
                "67c63b4cad33fb2de41cf4255be44fd0d04ba3c5717b7bd8367ceeb209a3b8cb");

        Of3bbcb1f() {
            super("3bbcb1f", KEYS, "2026-12-30T12:49:50.609Z", "2026-12-30T12:49:55Z", "2026-12-30T12:50:01.109Z");
        }

        @ParameterizedTest
        @ValueSource(strings = {"export.jsonl", "export-removals.jsonl"})
        void exportIsImported(String file) throws IOException {
            assertImports(startNewBeside(file), file, entries(file));
        }

        @Test
        void markedExportWithoutRemovalsIsImportedOnlyWithItsLastLine() throws IOException {
            assertImportsOnlyWithItsLastLine("export-marked.jsonl");
        }
    }

    /** The nodes stopped on 2026-12-31 at 17:43 UTC, and their stores record a short downtime as a negative time. */
    @Nested
    class Of673e330 extends WithNextKeyAndReset {

        private static final Keys KEYS = new Keys(
                "f0a0c47994e20cce3bef3c69402a09b10d9b38d1a9152fae59b08c42e1c57007",
                "d01ba27ffa7f0f897dec27bb12dc7ea43e4e08052b134aa6b7d074125102081b",
                "a1ee6e32172d6c1cb61611753ae8e0b796c115821df1489fe6eb0af3702d4312",
                "561298b51e115d686f293448d5a82c7bab49e082f46398f5a1bf0f4dd31f7479");

        Of673e330() {
            super(
                    "673e330",
                    KEYS,
                    "2026-12-31T17:42:28.507Z",
                    "2026-12-31T17:42:35Z",
                    "2026-12-31T17:42:41.157Z",
                    "08b4d9cb80f28088f77fcdc6173b049fdb397f011cb5e2cf988b16097ea8b9d1",
                    "reset-20261231T174340Z.db");
        }
    }

    /** Each release from 6 on has a file beside its data, with the keys and the times that differ between them. */
    static List<Named<Properties>> laterReleases() throws IOException {
        List<Named<Properties>> releases = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Path.of("src/test/resources/released"), "data-*.properties")) {
            for (Path file : files) {
                Properties written = new Properties();
                written.load(new StringReader(Files.readString(file)));
                releases.add(Named.of(written.getProperty("commit"), written));
            }
        }
        releases.sort(Comparator.comparing(Named::getName));
        return releases;
    }

    /**
     * In one more directory, a reminder and a job have failed once, with a backoff of a week. The handlers of these
     * tests have the default backoff.
     */
    @Nested
    @ParameterizedClass(name = "{0}")
    @MethodSource("io.barrel.p2p.ReleasedDataTests#laterReleases")
    class OfLaterReleases extends WithNextKeyAndReset {

        private static final NodeId POST = NodeId.of("post@released");

        private final List<String> runs = new CopyOnWriteArrayList<>();
        private final Instant letterIsDue;
        private final Instant sweepIsDue;

        OfLaterReleases(Properties written) {
            super(
                    written.getProperty("commit"),
                    new Keys(
                            written.getProperty("key.n1"),
                            written.getProperty("key.n2"),
                            written.getProperty("key.n3"),
                            written.getProperty("key.n2.rotated")),
                    written.getProperty("lease.renewed-for"),
                    written.getProperty("report.first-tick"),
                    written.getProperty("report.paused-since"),
                    written.getProperty("key.branch.next"),
                    written.getProperty("reset-file"));
            letterIsDue = Instant.parse(written.getProperty("letter.due"));
            sweepIsDue = Instant.parse(written.getProperty("sweep.due"));
        }

        @Test
        void retriesWaitForTheirStoredTime() {
            BarrelP2p post = startWorking(nextDay);

            // These show that the node has begun to work.
            post.reminders().schedule("letters", "bob", Reminder.in(Duration.ofSeconds(1)));
            post.schedules().schedule("stamp", Recurrence.every(Duration.ofSeconds(1)), this::note);
            await().atMost(AWAIT_TIMEOUT).until(() -> runs.containsAll(List.of("bob 1", "stamp 1")));

            assertThat(runs).containsOnly("bob 1", "stamp 1");
            assertThat(post.reminders().find("letters", "ada").flatMap(ReminderStatus::next))
                    .hasValue(letterIsDue);
            assertThat(post.schedules().jobs())
                    .extracting(JobStatus::name, JobStatus::next)
                    .contains(tuple("sweep", Optional.of(sweepIsDue)));
        }

        @Test
        void retriesRunAsSecondAttemptsWhenTheyAreDue() {
            startWorking(new SkippingClock(sweepIsDue));

            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(runs).containsExactlyInAnyOrder("ada 2 dear", "sweep 2"));
        }

        private BarrelP2p startWorking(SkippingClock clock) {
            BarrelP2p post = start(POST, clock);
            post.reminders().handle("letters", this::note);
            post.schedules().schedule("sweep", Recurrence.every(Duration.ofDays(3_450)), this::note);
            return post;
        }

        private void note(Occurrence run) {
            runs.add((run.job() + " " + run.attempt() + " " + StandardCharsets.UTF_8.decode(run.payload())).strip());
        }
    }

    /** Three more directories have a next key, a {@code node.served} and a reset file. */
    abstract class WithNextKeyAndReset extends WithLaterChanges {

        private static final NodeId HUB = NodeId.of("hub@released");
        private static final NodeId BRANCH = NodeId.of("branch@released");
        private static final NodeId POD = NodeId.of("pod@released");

        /** The fingerprint of the key to which the branch has rotated. */
        private final String nextKey;

        private final String resetFile;

        WithNextKeyAndReset(
                String release,
                Keys keys,
                String renewedFor,
                String firstTick,
                String pausedSince,
                String nextKey,
                String resetFile) {
            super(release, keys, renewedFor, firstTick, pausedSince);
            this.nextKey = nextKey;
            this.resetFile = resetFile;
        }

        /** The hub was given the next key of the branch, which has rotated to it since. */
        @Test
        void strictNodeAdmitsTheNextKey() {
            BarrelP2pConfig.Builder strict = PatientNodes.builder()
                    .auth(PatientNodes.auth()
                            .cookie(Cookie.of("released"))
                            .trustMode(TrustMode.STRICT)
                            .build());
            BarrelP2p hub = launch(HUB, new WallClockRuntime(nextDay), strict);
            assertThat(hub.trustStore().find(BRANCH).map(Pin::nextKey).map(PublicKey::fingerprint))
                    .hasValue(nextKey);

            launch(BRANCH, new WallClockRuntime(nextDay), strict.contactNodes(List.of(contact(hub))));

            await().atMost(AWAIT_TIMEOUT).until(() -> hub.roster().count(MemberStatus.ALIVE) == 2);
            assertThat(hub.trustStore().find(BRANCH).map(Pin::publicKey).map(PublicKey::fingerprint))
                    .hasValue(nextKey);
        }

        /** Its {@code node.served} is empty, so it names no members. */
        @Test
        void podThatHasServedRecordsItsMembers() {
            BarrelP2p pod = startSynchronized(POD);
            Path file = pod.node().orElseThrow().dataDir().resolve("node.served");

            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(file).content().endsWith(POD + "\n"));
        }

        /** The node wrote one value, was reset with its database, and wrote another. */
        @Test
        void resetFileIsImported() {
            BarrelP2p pod = startSynchronized(POD);
            assertThat(snapshot(pod, "ledger")).isEqualTo(Map.of("since", "written"));
            assertThat(pod.backups().files()).map(BackupFile::name).containsExactly(resetFile);

            pod.backups().importFile(resetFile, ImportMode.KEEP_VERSIONS);

            assertThat(snapshot(pod, "ledger")).isEqualTo(Map.of("before", "written", "since", "written"));
        }
    }

    /** The fingerprints of the three nodes, and that of the second after its rotation. */
    record Keys(String first, String second, String third, String rotated) {}

    /**
     * After the exports, each node ran alone: the first pinned one name and revoked another, the second rotated its
     * identity, and the third was killed after a write that only its {@code -wal} file has.
     */
    abstract class WithLaterChanges extends WithExports {

        private static final String ADMIN_KEY = "21fe31dfa154a261626bf854046fd2271b7bed4b6abe45aa58877ef47f9721b9";

        private final Keys keys;

        WithLaterChanges(String release, Keys keys, String renewedFor, String firstTick, String pausedSince) {
            super(release, renewedFor, firstTick, pausedSince);
            this.keys = keys;
        }

        @Override
        String exportWithRemovals() {
            return "export-marked-removals.jsonl";
        }

        @Override
        void assertKeys(BarrelP2p node, NodeId self) {
            String first = N1 + " " + keys.first() + " TOFU";
            String second = N2 + " " + keys.second() + " TOFU";
            String third = N3 + " " + keys.third() + " TOFU";
            Map<NodeId, List<String>> pins = Map.of(
                    N1, List.of(second, third, "admin@released " + ADMIN_KEY + " OPERATOR"),
                    N2, List.of(first, third),
                    N3, List.of(first, second));

            assertThat(node.node().orElseThrow().fingerprint())
                    .isEqualTo(Map.of(N1, keys.first(), N2, keys.rotated(), N3, keys.third())
                            .get(self));
            assertThat(pins(node)).containsExactlyInAnyOrderElementsOf(pins.get(self));
        }

        @Override
        Map<String, String> laterFlags(BarrelP2p node) {
            return node.node().orElseThrow().self().node().equals(N3) ? Map.of("last", "only in the log") : Map.of();
        }

        @Test
        void revocationStaysInForce() {
            NodeId thief = NodeId.of("thief@released");

            BarrelP2p node = start(N1, nextDay);

            assertThat(node.revocations().all())
                    .extracting(Revocation::node, Revocation::reason, Revocation::issuer, Revocation::effect)
                    .containsExactly(tuple(thief, "lost laptop ✓", N1, Revocation.Effect.IN_FORCE));
            assertThat(node.revocations().isRevoked(thief)).isTrue();
        }

        @Test
        void rotatedNodeIsAdmittedByItsSuccession() {
            // QUIC checks the certificates with the clock of the system, so no other clock is of use here.
            BarrelP2p n1 = launch(N1, new QuicRuntime(), withCookie());
            launch(N2, new QuicRuntime(), withCookie().contactNodes(List.of(contact(n1))));

            await().atMost(AWAIT_TIMEOUT).until(() -> n1.roster().count(MemberStatus.ALIVE) == 2);
            assertThat(pins(n1)).contains(N2 + " " + keys.rotated() + " SUCCESSION");
        }

        @Test
        void markedExportIsImportedOnlyWithItsLastLine() throws IOException {
            assertImportsOnlyWithItsLastLine(exportWithRemovals());
        }

        void assertImportsOnlyWithItsLastLine(String file) throws IOException {
            String whole = Files.readString(base.resolve(file));
            String cut = whole.substring(0, whole.stripTrailing().lastIndexOf('\n') + 1);
            BarrelP2p node = startNewBeside(file);

            assertThatExceptionOfType(BackupException.class)
                    .isThrownBy(() -> node.backups()
                            .importLines(
                                    new ByteArrayInputStream(cut.getBytes(StandardCharsets.UTF_8)),
                                    ImportMode.KEEP_VERSIONS));
            assertThat(export(node)).isEmpty();

            assertImports(node, file, entries(file));
        }
    }

    /** Releases whose nodes wrote the same entries at other times. The backup and the exports are of the first node. */
    abstract class WithExports {

        /** The job is kept for 7 days, and the tombstones for 10. */
        final SkippingClock nextDay;

        private final String release;
        private final String renewedFor;
        private final Instant firstTick;
        private final Instant pausedSince;

        WithExports(String release, String renewedFor, String firstTick, String pausedSince) {
            this.release = release;
            this.renewedFor = renewedFor;
            this.firstTick = Instant.parse(firstTick);
            this.pausedSince = Instant.parse(pausedSince);
            this.nextDay = new SkippingClock(this.pausedSince.plus(Duration.ofDays(1)));
        }

        abstract void assertKeys(BarrelP2p node, NodeId self);

        String exportWithRemovals() {
            return "export-removals.jsonl";
        }

        /** The flags that only this node has, because it wrote them after the exports. */
        Map<String, String> laterFlags(BarrelP2p node) {
            return Map.of();
        }

        @BeforeEach
        void unpack() throws IOException {
            Release.unpackData(release, base);
        }

        @ParameterizedTest
        @ValueSource(strings = {"n1@released", "n2@released", "n3@released"})
        void eachDirectoryAloneHasEverything(String name) {
            assertStartsWithEverything(NodeId.of(name));
        }

        @Test
        void backupReplacesTheStore() throws IOException {
            Files.move(
                    base.resolve("backup.db"),
                    base.resolve("n1/data/store/coordination.db"),
                    StandardCopyOption.REPLACE_EXISTING);

            assertStartsWithEverything(N1);
        }

        @Test
        void backupIsImportedWithoutItsTombstones() throws IOException {
            List<String> expected = entries(exportWithRemovals()).stream()
                    .filter(line -> !line.contains("\"removed\":true") && !line.contains("\"cleared\":true"))
                    .toList();

            assertImports(startNewBeside("backup.db"), "backup.db", expected);
        }

        BarrelP2p startNewBeside(String file) throws IOException {
            Path store = Files.createDirectories(
                    base.resolve("new/data/store"),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.copy(base.resolve(file), store.resolve(file));
            return startSynchronized(NodeId.of("new@released"));
        }

        void assertImports(BarrelP2p node, String file, List<String> expectedExport) {
            assertThat(node.backups().importFile(file, ImportMode.KEEP_VERSIONS).refusals())
                    .isEmpty();

            await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
                assertMaps(node);
                assertReminders(node, "-");
                assertExports(node, expectedExport);
            });
        }

        private void assertStartsWithEverything(NodeId self) {
            BarrelP2p node = startSynchronized(self);

            assertKeys(node, self);
            await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
                assertMaps(node);
                assertReminders(node, renewedFor + " n3@released 1 ok");
                assertJob(node);
                assertExports(node, entries(exportWithRemovals()));
            });
            assertThat(node.store().damaged()).isEmpty();
            assertThat(node.store().problem()).isEmpty();
        }

        private void assertMaps(BarrelP2p node) {
            assertThat(node.maps().maps())
                    .extracting(MapStatus::name)
                    .containsExactly("flags", "photos", "prices", "stock");
            assertFlagsAndPrices(node, laterFlags(node));
            assertThat(snapshot(node, "stock")).isEqualTo(Map.of("after", "two\r\nlines \"\\ 9007199254740993"));
            assertThat(node.maps()
                            .map("photos", MapFormat.TEXT, MapFormat.BYTES)
                            .get("7"))
                    .map(HexFormat.of()::formatHex)
                    .hasValue("ffd800e0");
        }

        private static void assertReminders(BarrelP2p node, String lastRenewal) {
            assertThat(node.reminders().topics()).containsExactlyInAnyOrder("mails", "renewals", "trial-ends");
            assertTrialsAndRenewal(node, lastRenewal);
            assertThat(node.reminders().list("mails")).singleElement().satisfies(mail -> {
                assertThat(mail.name()).isEqualTo("bounced");
                assertThat(mail.isFailed()).isTrue();
                assertThat(mail.lastRun().flatMap(JobRun::error))
                        .hasValue("java.lang.IllegalStateException: no such mailbox");
            });
        }

        private void assertJob(BarrelP2p node) {
            assertReport(node, firstTick.toString(), firstTick.plusSeconds(5).toString());
            assertThat(node.schedules().jobs().get(0).pausedSince()).hasValue(pausedSince);
        }

        /** The lines of an export without its marks, as a node writes them today. */
        List<String> entries(String file) throws IOException {
            // The later clear() of its map supersedes the tombstone of this key.
            return Files.readAllLines(base.resolve(file)).stream()
                    .filter(line -> !line.contains("\"key\":\"before\""))
                    .filter(line -> !line.contains("\"barrel-p2p-export\""))
                    .map(line -> line.replace("\u00f6", "\\u00f6")
                            .replace("\u00df", "\\u00df")
                            .replace("\u2713", "\\u2713"))
                    .toList();
        }

        /** Only an export shows versions, tombstones, expiry times and the options of reminders. */
        private void assertExports(BarrelP2p node, List<String> expected) throws IOException {
            Set<String> later = laterFlags(node).keySet();
            assertThat(export(node))
                    .filteredOn(line -> later.stream().noneMatch(key -> line.contains("\"key\":\"" + key + "\"")))
                    .containsExactlyInAnyOrderElementsOf(expected);
        }

        BarrelP2p startSynchronized(NodeId name) {
            BarrelP2p node = start(name, nextDay);
            assertThat(node.synchronization().whenSynchronized()).succeedsWithin(AWAIT_TIMEOUT);
            return node;
        }
    }

    private static List<String> export(BarrelP2p node) throws IOException {
        ByteArrayOutputStream export = new ByteArrayOutputStream();
        node.backups()
                .export(ExportOptions.builder().removals(true).marks(false).build(), export);
        return export.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static void assertKeyAndPins(BarrelP2p node, NodeId self, Map<NodeId, String> keys) {
        assertThat(node.node().orElseThrow().fingerprint()).isEqualTo(keys.get(self));
        assertThat(pins(node))
                .containsExactlyInAnyOrderElementsOf(keys.keySet().stream()
                        .filter(peer -> !peer.equals(self))
                        .map(peer -> peer + " " + keys.get(peer) + " TOFU")
                        .toList());
    }

    private static void assertFlagsAndPrices(BarrelP2p node, Map<String, String> laterFlags) {
        Map<String, String> flags = new HashMap<>(Map.of("beta", "true", "größe", "groß ✓"));
        flags.putAll(laterFlags);
        assertThat(node.maps().maps()).extracting(MapStatus::hidden).containsOnly(0);
        assertThat(snapshot(node, "flags")).isEqualTo(flags);
        assertThat(snapshot(node, "prices")).isEqualTo(Map.of("tea", "120", "empty", "", "offer", "99"));
    }

    private static void assertTrialsAndRenewal(BarrelP2p node, String lastRenewal) {
        assertThat(node.reminders().list("trial-ends"))
                .map(ReleasedDataTests::describe)
                .containsExactly("ada 2036-01-01T00:00:00Z once 676f6c64 -", "bob " + BOB_IS_DUE + " once 00ff7f80 -");
        assertThat(node.reminders().list("renewals"))
                .map(ReleasedDataTests::describe)
                .containsExactly("lease 2036-02-14T00:00:00Z every:PT82800H 68616c6c " + lastRenewal);
    }

    private static void assertReport(BarrelP2p node, String firstTick, String secondTick) {
        assertThat(node.schedules().jobs()).singleElement().satisfies(job -> {
            assertThat(job.name()).isEqualTo("report");
            assertThat(job.recurrence()).isEqualTo("every:PT5S");
            assertThat(job.lastRuns())
                    .map(ReleasedDataTests::describeRun)
                    .containsExactly(
                            secondTick + " n1@released 2 ok",
                            secondTick + " n1@released 1 java.lang.IllegalStateException: no paper",
                            firstTick + " n1@released 1 ok");
        });
    }

    private BarrelP2p start(NodeId name, SkippingClock clock) {
        return launch(name, new WallClockRuntime(clock), withCookie());
    }

    private static BarrelP2pConfig.Builder withCookie() {
        return PatientNodes.builder()
                .with(ClaimConfig.builder()
                        .arrivalTimeout(Duration.ofSeconds(1))
                        .build())
                .auth(PatientNodes.auth().cookie(Cookie.of("released")).build());
    }

    private BarrelP2p launch(NodeId name, NodeRuntime runtime, BarrelP2pConfig.Builder config) {
        BarrelP2p node = BarrelP2p.create(
                config.nodeName(name)
                        .dataDir(base.resolve(name.name()).resolve("data"))
                        .build(),
                runtime);
        nodes.add(node);
        node.subscribe(events::add);
        node.start();
        return node;
    }

    private static Map<String, String> snapshot(BarrelP2p node, String map) {
        return node.maps().map(map, MapFormat.TEXT, MapFormat.TEXT).snapshot();
    }

    private static String describe(ReminderStatus reminder) {
        ByteBuffer payload = reminder.payload();
        byte[] bytes = new byte[payload.remaining()];
        payload.get(bytes);
        return String.join(
                " ",
                reminder.name(),
                reminder.next().map(Instant::toString).orElse("never"),
                reminder.recurrence().orElse("once"),
                HexFormat.of().formatHex(bytes),
                reminder.lastRun().map(ReleasedDataTests::describeRun).orElse("-"));
    }

    private static String describeRun(JobRun run) {
        return run.scheduledFor() + " " + run.node() + " " + run.attempt() + " "
                + run.error().orElse("ok");
    }

    private static String contact(BarrelP2p node) {
        return node.node().orElseThrow().self().address().toString();
    }

    private static List<String> pins(BarrelP2p node) {
        return node.trustStore().pins().stream()
                .map(pin -> pin.node() + " " + pin.publicKey().fingerprint() + " " + pin.source())
                .toList();
    }
}
