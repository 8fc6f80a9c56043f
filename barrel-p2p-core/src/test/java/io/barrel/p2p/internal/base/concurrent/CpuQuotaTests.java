package io.barrel.p2p.internal.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuQuotaTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0::/                    | cpu.max                | max 100000    | true
            0::/                    | cpu.max                | 200000 100000 | false
            0::/a/b                 | a/b/cpu.max            | 200000 100000 | false
            0::/a/b                 | a/cpu.max              | 200000 100000 | false
            0::/a/b                 | c/cpu.max              | 200000 100000 | true
            3:cpu,cpuacct:/docker/a | cpu/cpu.cfs_quota_us   | 200000        | false
            3:cpu,cpuacct:/a        | cpu/a/cpu.cfs_quota_us | -1            | true
            3:cpuset:/a             | cpu/a/cpu.cfs_quota_us | 200000        | true
            malformed               | cpu.max                | max 100000    | false
            """)
    void findsTheQuotaOfTheGroupOrAnAncestor(
            String membership, String file, String content, boolean absent, @TempDir Path root) throws IOException {
        Path quota = root.resolve("mount").resolve(file);
        Files.createDirectories(quota.getParent());
        Files.writeString(quota, content + "\n");
        Path memberships = Files.writeString(root.resolve("cgroup"), membership + "\n");
        assertThat(CpuQuota.isAbsent(memberships, root.resolve("mount"))).isEqualTo(absent);
    }

    @Test
    void withoutControlGroupsThereMayBeAQuota(@TempDir Path root) {
        assertThat(CpuQuota.isAbsent(root.resolve("cgroup"), root)).isFalse();
    }
}
