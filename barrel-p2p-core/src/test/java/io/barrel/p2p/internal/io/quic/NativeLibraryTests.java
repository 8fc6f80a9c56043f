package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.error.NodeStartException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The causes that a test cannot bring about on this platform. */
class NativeLibraryTests {

    private final Throwable notLinked = new UnsatisfiedLinkError("libgcc_s.so.1: cannot open shared object file");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "/lib/ld-musl-x86_64.so.1, true",
        "/lib/ld-musl-aarch64.so.1, true",
        "/usr/lib/x86_64-linux-musl/libc.so, true",
        "/usr/lib/x86_64-linux-gnu/libc.so.6, false",
        "/home/musli/lib/netty-linux-musl.jar, false"
    })
    void muslIsFoundAmongTheMappingsOfAProcess(String file, boolean musl) throws IOException {
        Path maps = Files.writeString(
                directory.resolve("maps"), "7f21c000-7f21d000 r-xp 00014000 00:2f 1234    " + file + "\n");

        assertThat(NativeLibrary.usesMusl(maps)).isEqualTo(musl);
    }

    @Test
    void systemWithoutMappingsHasNoMusl() {
        assertThat(NativeLibrary.usesMusl(directory.resolve("none"))).isFalse();
    }

    @Test
    void failureOnMuslAdvisesGlibcOrTheMaintainedCodec() {
        NodeStartException failure = NativeLibrary.explain(notLinked, "linux-x86_64", true, Optional.empty());

        assertThat(failure).hasMessageContainingAll("musl", "libgcc_s.so.1").hasCause(notLinked);
        assertThat(failure.remedy()).contains("glibc", "barrel-p2p-netty-quic");
    }

    @Test
    void unusableDirectoryIsNotBlamedOnMusl() {
        assertThat(NativeLibrary.explain(notLinked, "linux-x86_64", true, Optional.of("noexec")))
                .hasMessageContaining("noexec");
    }

    @Test
    void platformWithoutALibraryIsNotAdvisedToAddOne() {
        Throwable absent = new UnsatisfiedLinkError().initCause(new FileNotFoundException("META-INF/native/lib.so"));

        NodeStartException failure = NativeLibrary.explain(absent, "linux-s390_64", false, Optional.empty());

        assertThat(failure).hasMessage("There is no native QUIC library for linux-s390_64.");
        assertThat(failure.remedy()).doesNotContain("classifier");
    }

    @Test
    void otherFailureIsQuoted() {
        assertThat(NativeLibrary.explain(notLinked, "linux-x86_64", false, Optional.empty()))
                .hasMessageContaining("libgcc_s.so.1");
    }
}
