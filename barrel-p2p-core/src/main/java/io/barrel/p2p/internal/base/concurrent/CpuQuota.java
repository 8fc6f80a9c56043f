package io.barrel.p2p.internal.base.concurrent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** Whether Linux limits the processor time of this process (cgroups(7)). The JVM only reports it as a number of cores. */
final class CpuQuota {

    private CpuQuota() {}

    /** True if no control group that this process can see has a quota; false if that is not known, as on other systems. */
    static boolean isAbsent() {
        return isAbsent(Path.of("/proc/self/cgroup"), Path.of("/sys/fs/cgroup"));
    }

    static boolean isAbsent(Path memberships, Path mount) {
        try {
            for (String line : Files.readAllLines(memberships)) {
                // hierarchy:controllers:group, without controllers in version 2
                String[] fields = line.split(":", 3);
                if (fields.length < 3 || hasQuota(mount, fields[1], fields[2])) {
                    return false;
                }
            }
            return Files.isDirectory(mount);
        } catch (IOException | InvalidPathException | SecurityException unknown) {
            return false;
        }
    }

    private static boolean hasQuota(Path mount, String controllers, String group) throws IOException {
        if (controllers.isEmpty()) {
            return hasQuota(mount, group, "cpu.max", "max");
        }
        return List.of(controllers.split(",", -1)).contains("cpu")
                && hasQuota(mount.resolve("cpu"), group, "cpu.cfs_quota_us", "-1");
    }

    /** Looks at all ancestors: their quotas apply too, and a container may have its own group mounted as the root. */
    private static boolean hasQuota(Path root, String group, String file, String unlimited) throws IOException {
        for (Path at = Path.of(root.toString(), group); at != null && at.startsWith(root); at = at.getParent()) {
            Path quota = at.resolve(file);
            if (Files.exists(quota) && !Files.readString(quota).startsWith(unlimited)) {
                return true;
            }
        }
        return false;
    }
}
