package io.barrel.p2p.internal.io.disk;

import static io.barrel.testsupport.FileModes.assertMode;
import static io.barrel.testsupport.FileModes.setMode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NodeStartException.Kind;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTests {

    private static final NodeId A = NodeId.of("a@h");
    private static final NodeId B = NodeId.of("b@h");
    private static final long NOW = 1_800_000_000_000L;

    @TempDir
    private Path parent;

    private Path path;

    @BeforeEach
    void chooseDirectory() {
        path = parent.resolve("data");
    }

    @Test
    void missingDirectoryIsMadeForItsOwnerOnly() throws IOException {
        Path deep = path.resolve("deep");
        try (DataDirectory directory = open(deep)) {
            assertThat(directory.path()).isEqualTo(deep);
        }

        assertMode(path, "rwx------");
        assertMode(deep, "rwx------");
    }

    @Test
    @Requires(HostFeature.SYMBOLIC_LINKS)
    void existingDirectoryKeepsItsPermissionsAndMayBeALink() throws IOException {
        Files.createDirectory(path);
        setMode(path, "rwxr-x---");
        Path link = Files.createSymbolicLink(parent.resolve("link"), path);
        try (DataDirectory directory = open(link)) {
            assertThat(directory.incarnation()).isZero();
        }

        assertMode(path, "rwxr-x---");
    }

    @Test
    @Requires(HostFeature.SYMBOLIC_LINKS)
    void secondNodeOfTheSameProcessIsRejectedAndTheFirstKeepsItsLock() throws Exception {
        Path link = Files.createSymbolicLink(parent.resolve("link"), path);
        try (DataDirectory first = open(path)) {
            first.nextIncarnation(A, 1);
            refused(() -> open(path), Kind.DATA_DIRECTORY_LOCKED, path.toString(), "another node of this process");
            refused(() -> open(link), Kind.DATA_DIRECTORY_LOCKED, "another node of this process");

            assertThat(lockedForOtherProcesses()).isTrue();
        }
        assertThat(lockedForOtherProcesses()).isFalse();
        try (DataDirectory again = open(path)) {
            assertThat(again.incarnation()).isEqualTo(1);
        }
    }

    @Test
    @Requires(HostFeature.DELETION_OF_OPEN_FILES)
    void nodeOfAnotherClassLoaderIsRejectedAndTheFirstKeepsItsLock() throws Exception {
        URL classes = DirectoryLock.class.getProtectionDomain().getCodeSource().getLocation();
        try (DataDirectory first = open(path);
                URLClassLoader loader = new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
            Method take = loader.loadClass(DirectoryLock.class.getName()).getDeclaredMethod("take", Path.class);
            take.setAccessible(true);

            assertThatExceptionOfType(InvocationTargetException.class)
                    .isThrownBy(() -> take.invoke(null, first.path()))
                    .havingCause()
                    .withMessageContaining("another node of this process");
            assertThat(lockedForOtherProcesses()).isTrue();
        }
    }

    @Test
    void directoryLockedByAnotherProcessIsRefusedWithARemedy() throws Exception {
        Files.createDirectory(path);
        LockHolder holder = new LockHolder(path.resolve(DirectoryLock.FILE), parent.resolve("holder.log"));
        try {
            refused(() -> open(path), Kind.DATA_DIRECTORY_LOCKED, path.toString(), "another process");
            assertThatExceptionOfType(NodeStartException.class)
                    .isThrownBy(() -> open(path))
                    .satisfies(e -> assertThat(e.remedy()).contains("data-dir"));
        } finally {
            holder.kill();
        }
        try (DataDirectory directory = open(path)) {
            assertThat(directory.highWater()).isZero();
        }
    }

    @Test
    void closingTwiceReleasesNobodyElsesLock() {
        DataDirectory first = open(path);
        first.close();
        try (DataDirectory second = open(path)) {
            first.close();

            assertThat(second.path()).isEqualTo(path);
            refused(() -> open(path), Kind.DATA_DIRECTORY_LOCKED);
        }
    }

    @Test
    void placeThatCannotBeADirectoryIsNotWritable() throws IOException {
        Path file = Files.writeString(parent.resolve("file"), "");

        refused(() -> open(file), Kind.DIRECTORY_NOT_WRITABLE, file.toString());
        refused(() -> open(file.resolve("data")), Kind.DIRECTORY_NOT_WRITABLE);
        Files.createDirectories(path.resolve(DirectoryLock.FILE));
        refused(() -> open(path), Kind.DIRECTORY_NOT_WRITABLE, path.toString());
    }

    @Test
    void directoryThatCannotBeWrittenLaterStopsTheStart() {
        boolean[] full = {false};
        try (DataDirectory directory = DataDirectory.open(path, FailingFileOperations.failingIf(() -> full[0]))) {
            full[0] = true;
            refused(() -> directory.nextIncarnation(A, 1), Kind.DIRECTORY_NOT_WRITABLE, "no space left on device");
            refused(() -> directory.nodeName(Optional.empty(), () -> A), Kind.DIRECTORY_NOT_WRITABLE);
            assertThat(directory.incarnation()).isZero();
        }
    }

    @Test
    void derivedNameIsKept() {
        try (DataDirectory directory = open(path)) {
            assertThat(directory.nodeName(Optional.empty(), () -> A)).isEqualTo(A);
        }
        try (DataDirectory directory = open(path)) {
            assertThat(directory.nodeName(Optional.empty(), () -> B)).isEqualTo(A);
        }
        assertThat(path.resolve("node.name")).hasContent("a@h\n");
    }

    @Test
    void configuredNameWinsAndLeavesTheDerivedOneAlone() {
        try (DataDirectory directory = open(path)) {
            directory.nodeName(Optional.empty(), () -> A);
            assertThat(directory.nodeName(Optional.of(B), () -> A)).isEqualTo(B);
            assertThat(directory.nodeName(Optional.empty(), () -> B)).isEqualTo(A);
        }
    }

    @Test
    void configuredNameIsKeptWhereNoneIs() {
        restart(1_000);
        try (DataDirectory directory = open(path)) {
            refused(() -> directory.nodeName(Optional.of(B), () -> A), Kind.UNREADABLE_FILE, "belongs to node a@h");
            assertThat(path.resolve("node.name")).doesNotExist();
            assertThat(directory.nodeName(Optional.of(A), () -> B)).isEqualTo(A);
            assertThat(directory.nodeName(Optional.empty(), () -> B)).isEqualTo(A);
        }
        assertThat(path.resolve("node.name")).hasContent("a@h\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "a", "a@h\nb@h\n", "a@\u00e4\n", "\u0000\u0001"})
    void damagedNameIsRefusedAndNotReplaced(String text) throws IOException {
        Files.createDirectory(path);
        Files.writeString(path.resolve("node.name"), text);
        try (DataDirectory directory = open(path)) {
            refused(() -> directory.nodeName(Optional.empty(), () -> A), Kind.UNREADABLE_FILE, "node.name");
        }
        assertThat(path.resolve("node.name"))
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(text);
    }

    @Test
    void incarnationFollowsTheClockAndIsOnDiskBeforeItIsReturned() {
        try (DataDirectory directory = open(path)) {
            assertThat(directory.nextIncarnation(A, 1_000)).isEqualTo(1_000);
            assertThat(path.resolve("node.state"))
                    .hasContent("barrel-p2p state 1\nname a@h\nincarnation 1000\nhlc 1000\n");
        }
    }

    @Test
    void incarnationGrowsThoughTheClockSteppedBack() {
        restart(1_000);

        assertThat(restart(7)).isEqualTo(1_001);
        assertThat(restart(7)).isEqualTo(1_002);
        assertThat(restart(5_000)).isEqualTo(5_000);
    }

    @Test
    void incarnationFromAWrongClockIsDiscarded() {
        HybridClock ahead = clockAt(NOW + 7_200_000);
        HybridClock right = clockAt(NOW);
        try (DataDirectory directory = open(path)) {
            directory.nextIncarnation(A, ahead, 0);
        }
        long next;
        try (DataDirectory directory = open(path)) {
            next = directory.nextIncarnation(A, right, 0);
            assertThat(HybridClock.millis(next)).isEqualTo(NOW);
            assertThat(directory.highWater()).isEqualTo(next);
        }
        try (DataDirectory directory = open(path)) {
            assertThat(directory.nextIncarnation(A, right, 0)).isGreaterThan(next);
        }
    }

    @Test
    void clockThatWasSetBackALittleBeginsALaterIncarnation() {
        long before;
        try (DataDirectory directory = open(path)) {
            before = directory.nextIncarnation(A, clockAt(NOW), 0);
        }
        try (DataDirectory directory = open(path)) {
            assertThat(directory.nextIncarnation(A, clockAt(NOW - 59_000), 0)).isGreaterThan(before);
        }
    }

    @Test
    void laterStartFromTheSameStateHasTheGreaterIncarnation() throws IOException {
        long earlier = 0;
        try (DataDirectory directory = open(path)) {
            directory.nextIncarnation(A, 1);
            for (long afterHighWater : new long[] {-9_000, -8_999, -1, 0, 3, 100}) {
                directory.resetIncarnation(HybridClock.timestamp(NOW));
                long later = directory.nextIncarnation(A, clockAt(NOW + afterHighWater), 0);
                assertThat(later).isGreaterThan(earlier);
                earlier = later;
            }
        }
    }

    private static HybridClock clockAt(long millis) {
        return new HybridClock(() -> millis, Duration.ofMinutes(1));
    }

    @Test
    void knownIncarnationIsExceededAndStored() throws IOException {
        try (DataDirectory directory = open(path)) {
            directory.nextIncarnation(A, 1_000);
            assertThat(directory.adoptIncarnation(999)).isEqualTo(1_000);
            assertThat(directory.adoptIncarnation(1_000)).isEqualTo(1_001);
            assertThat(directory.adoptIncarnation(5_000)).isEqualTo(5_001);
            assertThat(directory.incarnation()).isEqualTo(5_001);
        }
        assertThat(restart(1)).isEqualTo(5_002);
    }

    @Test
    void maximumIncarnationIsRefused() {
        try (DataDirectory directory = open(path)) {
            directory.nextIncarnation(A, 1_000);
            assertThatExceptionOfType(MalformedInputException.class)
                    .isThrownBy(() -> directory.adoptIncarnation(Long.MAX_VALUE - 1));
            assertThat(directory.incarnation()).isEqualTo(1_000);
        }
        assertThat(restart(1)).isEqualTo(1_001);
    }

    @Test
    void failedWriteLeavesTheIncarnationAsItWas() {
        boolean[] full = {false};
        try (DataDirectory directory = DataDirectory.open(path, FailingFileOperations.failingIf(() -> full[0]))) {
            directory.nextIncarnation(A, 1_000);
            full[0] = true;
            assertThatIOException().isThrownBy(() -> directory.adoptIncarnation(2_000));
            assertThatIOException().isThrownBy(() -> directory.saveHighWater(3_000));
            assertThat(directory.incarnation()).isEqualTo(1_000);
            assertThat(directory.highWater()).isEqualTo(1_000);
        }
    }

    @Test
    void highWaterIsKeptAndNeverFalls() throws IOException {
        try (DataDirectory directory = open(path)) {
            assertThatIllegalStateException().isThrownBy(() -> directory.saveHighWater(1));
            directory.nextIncarnation(A, 1_000);
            directory.saveHighWater(9_000);
            directory.saveHighWater(8_000);
        }
        try (DataDirectory directory = open(path)) {
            assertThat(directory.highWater()).isEqualTo(9_000);
            directory.nextIncarnation(A, 5);
            assertThat(directory.highWater()).isEqualTo(9_000);
        }
    }

    @Test
    void directoryOfAnotherNodeIsRefusedByName() {
        restart(1_000);
        try (DataDirectory directory = open(path)) {
            refused(
                    () -> directory.nodeName(Optional.of(B), () -> A),
                    Kind.UNREADABLE_FILE,
                    "belongs to node a@h",
                    "b@h");
            refused(() -> directory.nextIncarnation(B, 1), Kind.UNREADABLE_FILE, "belongs to node a@h");
            assertThat(directory.nodeName(Optional.of(A), () -> B)).isEqualTo(A);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "barrel-p2p state 2\nname a@h\nincarnation 1\nhlc 1\n",
                "barrel-p2p state 1\nname a@h\nincarnation 1\n",
                "barrel-p2p state 1\nname a\nincarnation 1\nhlc 1\n",
                "barrel-p2p state 1\nname a@h\nincarnation x\nhlc 1\n",
                "barrel-p2p state 1\nname a@h\nincarnation -1\nhlc 1\n",
                "barrel-p2p state 1\nname a@h\nincarnation 9223372036854775807\nhlc 1\n",
                "barrel-p2p state 1\nname a@h\nincarnation 1\nhlc 99999999999999999999\n",
                "barrel-p2p state 1\nname a@h\nhlc 1\nincarnation 1\n",
                "barrel-p2p state 1\nname a@h\nincarnation 1\nhlc 1\nmore\n"
            })
    void damagedStateIsRefusedAndTheLockReleased(String text) throws IOException {
        restart(1_000);
        Files.writeString(path.resolve("node.state"), text);

        refused(() -> open(path), Kind.UNREADABLE_FILE, "node.state");
        refused(() -> open(path), Kind.UNREADABLE_FILE, "node.state");
    }

    @Test
    void nameAndStateMayHaveAByteOrderMarkAndWindowsLineEndings() throws IOException {
        Files.createDirectory(path);
        Files.writeString(path.resolve("node.name"), "\uFEFFa@h\r\n");
        Files.writeString(
                path.resolve("node.state"), "\uFEFFbarrel-p2p state 1\r\nname a@h\r\nincarnation 7\r\nhlc 9\r\n");

        try (DataDirectory directory = open(path)) {
            assertThat(directory.nodeName(Optional.empty(), () -> B)).isEqualTo(A);
            assertThat(directory.incarnation()).isEqualTo(7);
        }
    }

    @Test
    void stateInUtf16IsRefusedWithTheFix() throws IOException {
        restart(1_000);
        Path state = path.resolve("node.state");
        Files.writeString(state, Files.readString(state), StandardCharsets.UTF_16LE);

        refused(() -> open(path), Kind.UNREADABLE_FILE, "save the file as UTF-8");
    }

    @Test
    void randomAndHugeStatesAreRefused() throws IOException {
        Files.createDirectory(path);
        Random random = new Random(3);
        for (int size : new int[] {1, 100, 1_024, 4 << 20}) {
            byte[] noise = new byte[size];
            random.nextBytes(noise);
            Files.write(path.resolve("node.state"), noise);
            refused(() -> open(path), Kind.UNREADABLE_FILE, "node.state");
        }
        Files.delete(path.resolve("node.state"));
        Files.createDirectory(path.resolve("node.state"));
        refused(() -> open(path), Kind.UNREADABLE_FILE, "node.state");
    }

    private long restart(long clock) {
        try (DataDirectory directory = open(path)) {
            return directory.nextIncarnation(A, clock);
        }
    }

    private boolean lockedForOtherProcesses() throws Exception {
        LockHolder other = new LockHolder(path.resolve(DirectoryLock.FILE), parent.resolve("holder.log"));
        other.kill();
        return !other.holdsTheLock();
    }

    private static DataDirectory open(Path path) {
        return DataDirectory.open(path, CrashingFileOperations.neverCrashing());
    }

    private static void refused(ThrowingCallable attempt, Kind kind, String... messageParts) {
        assertThatExceptionOfType(NodeStartException.class).isThrownBy(attempt).satisfies(e -> {
            assertThat(e.kind()).isEqualTo(kind);
            assertThat(messageParts)
                    .allSatisfy(part -> assertThat(e.getMessage()).contains(part));
            assertThat(e.remedy()).isNotBlank();
        });
    }

    @Test
    void nodeContinuesAtALowerIncarnationWhenItsClockIsRight() throws IOException {
        try (DataDirectory directory = open(path)) {
            directory.nextIncarnation(A, clockAt(NOW + 7_200_000), 0);
            directory.resetIncarnation(clockAt(NOW).now());
            assertThat(HybridClock.millis(directory.incarnation())).isEqualTo(NOW);
        }
        try (DataDirectory directory = open(path)) {
            assertThat(HybridClock.millis(directory.nextIncarnation(A, clockAt(NOW + 100), 0)))
                    .isEqualTo(NOW + 100);
        }
    }
}
