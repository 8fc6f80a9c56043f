package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LONG;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.file.FileContent;
import io.barrel.p2p.file.FileFailure;
import io.barrel.p2p.file.FileHandler;
import io.barrel.p2p.file.FileRefusedException;
import io.barrel.p2p.file.FileTransfer;
import io.barrel.p2p.file.ReceivedFile;
import io.barrel.p2p.file.ReceiverFailedException;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files between two nodes. */
@Tag("long")
class FileTransferTests extends LocalNodesTest {

    private static final int LENGTH = 3_000_000;
    private static final int PIECE = 64 << 10;

    private final byte[] bytes = new byte[LENGTH];
    private final FileContent content = () -> new ByteArrayInputStream(bytes);
    private final List<Long> progress = new ArrayList<>();
    private final List<ReceivedFile> received = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void startPair() {
        new Random(1).nextBytes(bytes);
        start(2, UnaryOperator.identity());
    }

    private void accept(long maxLength, FileHandler handler) {
        new FileTransfer(nodes.get(1).p2p.streams()).accept("photos", directory, maxLength, handler);
    }

    private void send(String name, FileContent sent) throws IOException {
        new FileTransfer(nodes.get(0).p2p.streams()).send(nodes.get(1).name, "photos", name, sent, progress::add);
    }

    private Path part() throws NoSuchAlgorithmException {
        return directory.resolve(
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)) + ".part");
    }

    private void assertNothingLeft() throws IOException {
        try (var files = Files.list(directory)) {
            assertThat(files).isEmpty();
        }
    }

    @Test
    void fileArrivesWholeAndIsDeletedAfterItsHandler() throws IOException {
        accept(LENGTH, file -> {
            assertThat(Files.readAllBytes(file.path())).isEqualTo(bytes);
            received.add(file);
        });

        send("../../holiday.jpg", content);

        assertThat(received).singleElement().satisfies(file -> {
            assertThat(file.from()).isEqualTo(nodes.get(0).name);
            assertThat(file.name()).isEqualTo("../../holiday.jpg");
            assertThat(file.length()).isEqualTo(LENGTH);
            assertThat(file.path().getParent()).isEqualTo(directory);
        });
        assertThat(progress).startsWith((long) PIECE).endsWith((long) LENGTH).isSorted();
        assertNothingLeft();
        for (LocalNode node : nodes) {
            await().until(() -> node.p2p.streams().all().toCompletableFuture().join(), List::isEmpty);
        }
    }

    @Test
    void interruptedFileResumesAtItsOffset() throws IOException, NoSuchAlgorithmException {
        accept(LENGTH, file -> {
            assertThat(Files.readAllBytes(file.path())).isEqualTo(bytes);
            received.add(file);
        });
        Path part = part();
        assertThatThrownBy(() -> send("half", breaking(part))).hasMessageContaining("disk is gone");
        long had = Files.size(part);
        progress.clear();

        send("half", content);

        assertThat(received).hasSize(1);
        assertThat(progress.get(0)).isGreaterThanOrEqualTo(had + PIECE);
        assertNothingLeft();
    }

    /** As another receiver with the same directory does. */
    @ParameterizedTest(name = "replaced: {0}")
    @ValueSource(booleans = {false, true})
    void fileThatSomebodyElseWritesIsRefused(boolean replaced) throws NoSuchAlgorithmException {
        accept(LENGTH, received::add);
        Path part = part();
        LongConsumer interference = sent -> {
            if (sent == 10L * PIECE) {
                await().until(() -> Files.exists(part) && Files.size(part) > 0);
                assertThatNoException().isThrownBy(() -> {
                    if (replaced) {
                        Files.delete(part);
                    }
                    Files.write(
                            part,
                            new byte[replaced ? LENGTH : 1],
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
                });
            }
        };

        assertThatThrownBy(() -> new FileTransfer(nodes.get(0).p2p.streams())
                        .send(nodes.get(1).name, "photos", "shared", content, interference))
                .isInstanceOfSatisfying(
                        FileRefusedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(FileFailure.CHECKSUM_MISMATCH));
        assertThat(received).isEmpty();
    }

    /** Fails in the middle, once a part has arrived. */
    private FileContent breaking(Path part) {
        return new FileContent() {
            private boolean summed;

            @Override
            public InputStream open() {
                InputStream whole = new ByteArrayInputStream(bytes);
                if (!summed) {
                    summed = true;
                    return whole;
                }
                return new SequenceInputStream(new ByteArrayInputStream(bytes, 0, LENGTH / 2), new InputStream() {
                    @Override
                    public int read() throws IOException {
                        return read(new byte[1], 0, 1);
                    }

                    @Override
                    public int read(byte[] buffer, int offset, int length) throws IOException {
                        await().until(() -> Files.exists(part) && Files.size(part) > 0);
                        throw new IOException("the disk is gone");
                    }
                });
            }
        };
    }

    @Test
    @Requires(HostFeature.SYMBOLIC_LINKS)
    void fileArrivesWhileAnotherOneIsRemoved() throws IOException {
        accept(LENGTH, received::add);
        // Is listed, but not there any more when it is accessed.
        Files.createSymbolicLink(directory.resolve("other.part"), directory.resolve("nowhere"));

        send("next", content);

        assertThat(received).hasSize(1);
    }

    @Test
    void onlySomeInterruptedFilesAreKept() throws IOException {
        accept(LENGTH, received::add);
        for (int i = 0; i < 30; i++) {
            Files.createFile(directory.resolve(i + ".part"));
        }

        send("next", content);

        assertThat(received).hasSize(1);
        try (var files = Files.list(directory)) {
            assertThat(files).hasSize(16);
        }
    }

    @Test
    void fileThatIsTooLongIsRefusedBeforeItIsSent() throws IOException {
        accept(1_000, received::add);

        assertThatThrownBy(() -> send("long", content))
                .hasMessageContaining("accepts files of up to 1,000 bytes")
                .isInstanceOfSatisfying(
                        FileRefusedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(FileFailure.TOO_LARGE));

        assertThat(progress).isEmpty();
        assertThat(received).isEmpty();
    }

    @Test
    void contentThatChangesDoesNotArrive() throws IOException {
        accept(LENGTH, received::add);
        byte[] other = Arrays.copyOf(bytes, LENGTH);
        FileContent changing = new FileContent() {
            private boolean summed;

            @Override
            public ByteArrayInputStream open() {
                ByteArrayInputStream in = new ByteArrayInputStream(summed ? other : bytes);
                summed = true;
                return in;
            }
        };
        other[LENGTH - 1]++;

        assertThatThrownBy(() -> send("log", changing))
                .hasMessageContaining("changed while it was sent")
                .isInstanceOfSatisfying(
                        FileRefusedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(FileFailure.CHECKSUM_MISMATCH));

        assertThat(received).isEmpty();
        assertNothingLeft();
    }

    @ParameterizedTest
    @MethodSource("handlerFailures")
    void senderLearnsThatTheHandlerFailed(FileHandler failing) throws IOException {
        accept(LENGTH, failing);

        assertThatThrownBy(() -> send("lost", content))
                .hasMessage(
                        "The file lost was not accepted by n1@test: its handler threw an exception; see the log there")
                .isInstanceOfSatisfying(ReceiverFailedException.class, failure -> {
                    assertThat(failure.reason()).isEqualTo(FileFailure.HANDLER_FAILED);
                    assertThat(failure.failure()).isEqualTo(StreamFailure.RESET);
                    assertThat(failure.code()).isEqualTo(PeerStream.FAILED);
                });
        assertNothingLeft();
    }

    static Stream<FileHandler> handlerFailures() {
        return Stream.of(
                file -> {
                    throw new IOException("no room");
                },
                file -> {
                    throw new NoClassDefFoundError("Thumbnails");
                },
                file -> {
                    throw new StreamException(StreamFailure.LOST, file.from(), "archive", 0, 0, "not passed on");
                });
    }

    @Test
    @Tag("extended")
    void senderLearnsThatTheDirectoryCannotBeCreated() throws IOException {
        directory = Files.createFile(directory.resolve("no directory"));
        accept(LENGTH, received::add);

        assertDiskFails();
    }

    @Test
    void senderLearnsThatTheFileCannotBeWritten() throws IOException, NoSuchAlgorithmException {
        Files.createDirectory(part());
        accept(LENGTH, received::add);

        assertDiskFails();
    }

    private void assertDiskFails() {
        assertThatThrownBy(() -> send("lost", content))
                .hasMessageContaining("could not store it")
                .isInstanceOfSatisfying(
                        ReceiverFailedException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(FileFailure.DISK_FAILED));
        assertThat(received).isEmpty();
    }

    @Test
    void failureOfAStreamThatSuppliesTheContentIsNotBlamedOnTheReceiver() {
        accept(LENGTH, received::add);
        StreamException reset =
                new StreamException(StreamFailure.RESET, nodes.get(1).name, "archive", PeerStream.FAILED, 0, "reset");
        Queue<FileContent> contents = new ArrayDeque<>(List.of(content, () -> {
            throw reset;
        }));

        assertThatThrownBy(() -> send("copy", () -> contents.remove().open())).isSameAs(reset);
    }

    /** No handler returns before all have their file. Both nodes send, and each name is used several times. */
    @ParameterizedTest
    @ValueSource(ints = {0, 100_000})
    void filesWithEqualContentAreHandledAtTheSameTime(int length) throws IOException {
        byte[] equal = Arrays.copyOf(bytes, length);
        CyclicBarrier all = new CyclicBarrier(12);
        accept(LENGTH, file -> {
            all.await(20, TimeUnit.SECONDS);
            assertThat(file.path()).hasBinaryContent(equal);
            if (file.name().equals("moved")) {
                Files.move(file.path(), Files.createTempDirectory(base, "photo").resolve("content"));
            } else if (file.name().equals("deleted")) {
                Files.delete(file.path());
            }
        });

        List<Future<?>> sent = new ArrayList<>();
        for (LocalNode from : nodes) {
            for (String name : List.of("moved", "moved", "deleted", "deleted", "left", "left")) {
                sent.add(sendInBackground(from, name, () -> new ByteArrayInputStream(equal)));
            }
        }

        assertThat(sent).allSatisfy(file -> assertThat(file).succeedsWithin(AWAIT_TIMEOUT));
        assertNothingLeft();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stalled", "other"})
    @Tag("extended")
    void stalledFileDoesNotBlockOneWithEqualContent(String name) throws IOException, NoSuchAlgorithmException {
        Queue<String> handled = new ConcurrentLinkedQueue<>();
        accept(LENGTH, file -> handled.add(file.name()));
        CompletableFuture<InputStream> late = new CompletableFuture<>();
        Queue<FileContent> contents = new ArrayDeque<>(List.of(content, late::join));
        Future<?> stalled = sendInBackground(
                nodes.get(0), "stalled", () -> contents.remove().open());
        Path part = part();
        await().until(() -> Files.exists(part));

        send(name, content);
        late.complete(content.open());

        assertThat(stalled).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(handled).containsExactly(name, "stalled");
        assertNothingLeft();
    }

    private Future<?> sendInBackground(LocalNode from, String name, FileContent sent) {
        FutureTask<?> task = new FutureTask<>(() -> {
            new FileTransfer(from.p2p.streams()).send(nodes.get(1).name, "photos", name, sent);
            return null;
        });
        new Thread(task).start();
        return task;
    }

    /** Release 2 names a partial file by the checksum alone. */
    @Test
    void longestPartialFileIsResumed() throws IOException, NoSuchAlgorithmException {
        accept(LENGTH, received::add);
        Files.write(part(), Arrays.copyOf(bytes, 1_000));
        Files.write(Path.of(part().toString().replace(".part", "-1.part")), Arrays.copyOf(bytes, 2_000));

        send("first", content);
        send("second", content);

        assertThat(progress).startsWith(2_000L + PIECE).containsSequence((long) LENGTH, 1_000L + PIECE);
        assertNothingLeft();
    }

    @Test
    void damagedPartialFileDoesNotFailTheNextSender() throws IOException, NoSuchAlgorithmException {
        accept(LENGTH, received::add);
        Files.write(part(), new byte[1_000]);

        send("sound", content);

        assertThat(received).hasSize(1);
        assertNothingLeft();
    }

    @Test
    void interruptedFileDisplacesTheOldestPartialFile() throws IOException, NoSuchAlgorithmException {
        accept(LENGTH, received::add);
        for (int i = 0; i < 16; i++) {
            Files.setLastModifiedTime(
                    Files.createFile(directory.resolve(i + ".part")),
                    FileTime.from(Instant.now().minusSeconds(1_000 - i)));
        }
        Path part = part();

        assertThatThrownBy(() -> send("half", breaking(part))).hasMessageContaining("disk is gone");

        await().until(() -> Files.notExists(directory.resolve("0.part")));
        assertThat(directory.toFile().list())
                .hasSize(16)
                .contains(part.getFileName().toString());
    }

    @Test
    void fileThatCannotBeDeletedAfterItsHandlerCountsAsDelivered() throws IOException {
        accept(LENGTH, file -> {
            Files.delete(file.path());
            Files.createDirectories(file.path().resolve("unpacked"));
            received.add(file);
        });

        send("archive", content);

        assertThat(received).hasSize(1);
    }

    @Test
    void largeFileResumesAtItsOffset() throws IOException {
        assertResumes(1 << 27);
    }

    @Test
    @Tag("pre-release")
    void gibibyteResumesAtItsOffset() throws IOException {
        assertResumes(1 << 30);
    }

    private void assertResumes(int length) throws IOException {
        accept(length, received::add);
        Queue<InputStream> contents = new ArrayDeque<>();
        contents.add(repeated(length));
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        contents.add(new SequenceInputStream(repeated(length / 2), closed));
        assertThatThrownBy(() -> send("disk.img", contents::remove)).isInstanceOf(IOException.class);
        progress.clear();

        send("disk.img", () -> repeated(length));

        assertThat(received).singleElement().extracting(ReceivedFile::length).isEqualTo((long) length);
        assertThat(progress).endsWith((long) length).first(as(LONG)).isGreaterThan(length / 4);
        assertNothingLeft();
    }

    private InputStream repeated(int length) {
        int block = 1 << 20;
        return new SequenceInputStream(Collections.enumeration(IntStream.range(0, length / block)
                .mapToObj(i -> new ByteArrayInputStream(bytes, 0, block))
                .toList()));
    }
}
