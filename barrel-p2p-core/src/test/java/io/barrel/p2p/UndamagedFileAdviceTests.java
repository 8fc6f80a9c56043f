package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.runtime.access.RevocationFile;
import io.barrel.p2p.internal.state.revocation.RevocationFileCodec;
import io.barrel.p2p.internal.state.revocation.RevocationRegistry;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed start advises discarding a file only if it is known to be corrupt. */
class UndamagedFileAdviceTests {

    @TempDir
    Path base;

    private void start() {
        new LocalNode(base, "a", config -> config).start().close();
    }

    private Path file(String name) {
        Path file = base.resolve("a").resolve(name);
        new SecureFiles().openDirectory(Objects.requireNonNull(file.getParent()));
        return file;
    }

    private static void failsAndKeepsData(ThrowingCallable start, String remedy) {
        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(start)
                .withMessageNotContaining("damaged")
                .satisfies(e -> assertThat(e.remedy())
                        .contains(remedy)
                        .doesNotContainPattern("(?i)\\b(delete|move|away|restore)\\b"));
    }

    @ParameterizedTest
    @CsvSource({
        "node.state, barrel-p2p state 2",
        "keys/succession, barrel-p2p succession 2",
        "keys/rotation.journal, barrel-p2p rotation 2",
        "keys/revocations, barrel-p2p revocations 2",
        "keys/trusted/index, barrel-p2p trust index 3"
    })
    void fileOfALaterVersion(String name, String header) throws IOException {
        Files.writeString(file(name), header + "\nwhat a later version writes\n");

        failsAndKeepsData(this::start, "Start the version that wrote it");
    }

    /** A directory in its place fails for root, too. */
    @ParameterizedTest
    @ValueSource(strings = {"node.state", "keys/node.key", "keys/revocations", "store/coordination.db"})
    void fileThatCannotBeOpened(String name) throws IOException {
        Files.createDirectory(file(name));

        failsAndKeepsData(this::start, "Check its disk");
    }

    @Test
    void revocationsOfAnotherCluster() throws IOException {
        NodeId self = NodeId.of("a@test");
        Files.write(
                base.resolve("revocations"),
                RevocationFileCodec.encode(new RevocationRegistry(self, "shop", List.of())));

        failsAndKeepsData(
                () -> new RevocationFile(new SecureFiles(), base).load(new RevocationRegistry(self, "shpo", List.of())),
                "Set cluster-name back");
    }
}
