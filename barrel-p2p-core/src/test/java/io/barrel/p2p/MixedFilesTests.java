package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.file.FileFailure;
import io.barrel.p2p.file.FileRefusedException;
import io.barrel.p2p.file.ReceiverFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files between a node of e3651f1 and one of today, over QUIC on loopback. */
class MixedFilesTests {

    private static final String TOO_LARGE = "x".repeat(FilesProgram.MAX_LENGTH + 1);

    @TempDir
    private Path base;

    @Test
    @SuppressWarnings("unchecked")
    void filesAndFailuresPassInBothDirections() throws IOException {
        try (ReleasedCore released = new ReleasedCore(Release.V_E3651F1, base.resolve("core"))) {
            Object program = released.create(FilesProgram.class, "old", base.resolve("old"), List.of());
            StateNode old = ((Supplier<StateNode>) program).get();
            try {
                FilesProgram today = new FilesProgram("new", base.resolve("new"), List.of(old.contact()));
                try {
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> old.isReady() && today.get().isReady());
                    checkOldReceiver(today, old);
                    checkOldSender((BiFunction<StateNode, String, Optional<IOException>>) program, today.get());
                } finally {
                    today.get().stop();
                }
            } finally {
                old.stop();
            }
        }
    }

    private void checkOldReceiver(FilesProgram sender, StateNode to) {
        assertThat(sender.apply(to, "good")).isEmpty();
        assertThat(base.resolve("old/good")).hasContent("good");
        assertThat(sender.apply(to, TOO_LARGE).orElseThrow())
                .isInstanceOfSatisfying(
                        FileRefusedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(FileFailure.TOO_LARGE));
        assertThat(sender.apply(to, "bad").orElseThrow())
                .hasMessageContaining("its handler threw an exception, or it could not store the file")
                .isInstanceOfSatisfying(
                        ReceiverFailedException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(FileFailure.UNKNOWN));
    }

    /** It fails as it does with a receiver of its own release. */
    private void checkOldSender(BiFunction<StateNode, String, Optional<IOException>> sender, StateNode to) {
        assertThat(sender.apply(to, "good")).isEmpty();
        assertThat(base.resolve("new/good")).hasContent("good");
        assertThat(sender.apply(to, TOO_LARGE).orElseThrow()).hasMessageContaining("takes files of up to 10 bytes");
        assertThat(sender.apply(to, "bad").orElseThrow()).hasMessageContaining("reset it with code 1");
    }
}
