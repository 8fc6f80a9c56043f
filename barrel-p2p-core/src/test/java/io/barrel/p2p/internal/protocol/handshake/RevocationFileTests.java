package io.barrel.p2p.internal.protocol.handshake;

import static io.barrel.p2p.internal.io.disk.DirectoryAssertions.assertNothingIsOpenToOthers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.io.disk.CrashingFileOperations;
import io.barrel.p2p.internal.io.disk.CrashingFileOperations.Death;
import io.barrel.p2p.internal.io.disk.CrashingFileOperations.Died;
import io.barrel.p2p.internal.io.disk.FastTempDir;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.runtime.access.RevocationFile;
import io.barrel.p2p.internal.state.revocation.RevocationRegistry;
import io.barrel.p2p.internal.state.revocation.RevocationReplica;
import io.barrel.p2p.internal.state.revocation.Revoke;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.revocation.Revocation;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What is revoked outlives the process, whatever it dies of; and no damage makes a barred peer welcome. */
class RevocationFileTests {

    private static final NodeId SELF = NodeId.of("self@a");
    private static final NodeId THIEF = NodeId.of("thief@b");
    private static final NodeIdentity IDENTITY = NodeIdentity.generate(new SecureRandom());
    private static final String KEY = "ab".repeat(32);
    private static final int SEEDS = 30;

    @TempDir(factory = FastTempDir.class)
    Path root;

    private int runs;

    private static RevocationRegistry registry() {
        return new RevocationRegistry(SELF, "test", List.of());
    }

    private static void revoke(RevocationRegistry registry, NodeId node) {
        RevocationReplica replica = new RevocationReplica(
                registry, ReplicaConfig.DEFAULT, new SplittableRandom(1), new RecordingEffects<>(output -> {}));
        replica.handle(
                new StateInput.Execute(new Revoke(registry.issue(IDENTITY, node, List.of(KEY), "stolen", 1))), 0);
    }

    private static List<Revocation> read(Path directory) {
        RevocationRegistry registry = registry();
        new RevocationFile(new SecureFiles(), directory).load(registry);
        return registry.all();
    }

    private Path fresh() {
        Path directory = root.resolve(Integer.toString(runs++));
        CrashingFileOperations.neverCrashing().openDirectory(directory);
        return directory;
    }

    private Path written() throws IOException {
        Path directory = fresh();
        RevocationRegistry registry = registry();
        revoke(registry, THIEF);
        new RevocationFile(CrashingFileOperations.neverCrashing(), directory).save(registry);
        return directory;
    }

    private static Path file(Path directory) {
        return directory.resolve("revocations");
    }

    private static NodeStartException loading(Path directory) {
        NodeStartException failure = catchThrowableOfType(NodeStartException.class, () -> read(directory));
        assertThat(failure).isNotNull();
        assertThat(failure.kind()).isEqualTo(NodeStartException.Kind.UNREADABLE_FILE);
        return failure;
    }

    @Test
    void contentRoundTripsWithWhoIssuedItAndWhatWasLifted() throws IOException {
        Path directory = fresh();
        RevocationRegistry registry = registry();
        revoke(registry, THIEF);
        revoke(registry, NodeId.of("other@b"));
        registry.lift(THIEF, KEY);

        new RevocationFile(new SecureFiles(), directory).save(registry);

        assertThat(read(directory)).isEqualTo(registry.all());
        assertThat(registry.all()).extracting(Revocation::effect).contains(Revocation.Effect.LIFTED);
        assertNothingIsOpenToOthers(directory);
    }

    @Test
    void aNodeWithoutAFileRevokesNobody() {
        assertThat(read(fresh())).isEmpty();
    }

    @Test
    void nothingIsWrittenTwice() throws IOException {
        Path directory = fresh();
        RevocationRegistry registry = registry();
        RevocationFile file = new RevocationFile(new SecureFiles(), directory);
        file.save(registry);
        assertThat(file(directory)).doesNotExist();
        revoke(registry, THIEF);
        file.save(registry);
        Files.delete(file(directory));

        file.save(registry);

        assertThat(file(directory)).doesNotExist();
    }

    @Test
    void anyDamagedByteStopsTheStart() throws IOException {
        Path directory = written();
        byte[] good = Files.readAllBytes(file(directory));
        for (int i = 0; i < good.length; i++) {
            byte[] bad = good.clone();
            bad[i] ^= 0x10;
            Files.write(file(directory), bad);
            loading(directory);
        }
        for (int length = 0; length < good.length; length++) {
            Files.write(file(directory), Arrays.copyOf(good, length));
            loading(directory);
        }
        Files.write(file(directory), good);
        assertThat(read(directory)).hasSize(1);
    }

    @Test
    void theFileOfAnotherClusterStopsTheStart() throws IOException {
        Path directory = written();

        RevocationRegistry foreign = new RevocationRegistry(SELF, "other", List.of());

        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(() -> new RevocationFile(new SecureFiles(), directory).load(foreign))
                .withMessageContaining("'test'")
                .withMessageContaining("'other'");
    }

    @ParameterizedTest
    @EnumSource
    void aCrashLeavesTheFileBeforeOrAfter(Death death) throws IOException {
        for (int seed = 0; seed < (death == Death.POWER_LOST ? SEEDS : 1); seed++) {
            List<Integer> found = new ArrayList<>();
            boolean died = true;
            for (int step = 0; died; step++) {
                Path directory = written();
                RevocationRegistry registry = registry();
                RevocationFile file =
                        new RevocationFile(CrashingFileOperations.files(step, death, seed * 100L + step), directory);
                file.load(registry);
                revoke(registry, NodeId.of("other@b"));
                died = catchThrowableOfType(Died.class, () -> file.save(registry)) != null;
                assertNothingIsOpenToOthers(directory);
                found.add(read(directory).size());
            }
            assertThat(found).hasSizeGreaterThan(4).endsWith(2).allMatch(size -> size == 1 || size == 2);
        }
    }
}
