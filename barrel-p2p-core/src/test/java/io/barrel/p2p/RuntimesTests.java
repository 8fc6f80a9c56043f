package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteJDBCLoader;

/** A node runs wherever it can, or names the true cause. Native libraries load once, so each start is a process. */
@Tag("long")
@Tag("extended")
@EnabledOnOs(OS.LINUX)
class RuntimesTests {

    private static final String SQLITE_COPY =
            "sqlite-" + SQLiteJDBCLoader.getVersion() + "-" + new UUID(0, 0) + "-libsqlitejdbc.so";

    @TempDir
    Path base;

    private final List<String> classPath =
            new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
    private Path data;

    /** A directory that cannot be created. */
    private Path impossible;

    private String log = "";

    @BeforeEach
    void choosePaths() throws IOException {
        data = base.resolve("data");
        impossible = Files.createFile(base.resolve("file")).resolve("directory");
    }

    private String run(String... options) {
        try (ChildProcess process = Command.lightJava("-Djava.io.tmpdir=" + base)
                .args(options)
                .args("-cp", String.join(File.pathSeparator, classPath), RuntimesMain.class.getName(), data.toString())
                .start(base.resolve("output"))) {
            process.awaitExit();
            log = process.output();
        }
        assertThat(log).contains(RuntimesMain.OUTCOME);
        return log.substring(log.indexOf(RuntimesMain.OUTCOME) + RuntimesMain.OUTCOME.length())
                .lines()
                .findFirst()
                .orElseThrow();
    }

    private Path removeJar(String name) {
        String jar = classPath.stream()
                .filter(entry -> entry.contains(name))
                .findFirst()
                .orElseThrow();
        classPath.removeIf(entry -> entry.contains(name));
        return Path.of(jar);
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Test
    void withoutATemporaryDirectoryLibrariesAreUnpackedIntoTheDataDirectoryAndDoNotPileUp() throws Exception {
        assertThat(run("-Djava.io.tmpdir=" + impossible)).isEqualTo("entries=1 workdir=null epoll=true");
        assertThat(data.resolve("native")).isEmptyDirectory();
        Path killedWhileLoading = Files.createTempDirectory(data.resolve("native"), "barrel-p2p");
        Files.createFile(killedWhileLoading.resolve(SQLITE_COPY));
        Files.createFile(data.resolve("native").resolve(SQLITE_COPY));
        Path foreign = Files.createFile(data.resolve("native/libnetty_quiche_linux_x86_64.so"));

        assertThat(run("-Djava.io.tmpdir=" + impossible)).startsWith("entries=2");

        assertThat(names(data.resolve("native"))).containsExactly(String.valueOf(foreign.getFileName()));
    }

    @Test
    void sqliteLeavesTheCopiesOfOtherProcessesAloneAndNoneOfItsOwnBehind() throws Exception {
        Path shared = Files.createDirectory(base.resolve("shared"));
        // Deleting it fails, as it does if another process was faster.
        Files.createDirectories(shared.resolve(SQLITE_COPY).resolve("content"));

        assertThat(run("-Djava.io.tmpdir=" + shared)).startsWith("entries=1");

        assertThat(log).doesNotContain("Failed to delete old native lib");
        assertThat(names(shared)).containsExactly(SQLITE_COPY);
    }

    @Test
    void oneSettingServesAllLibraries() throws Exception {
        Path chosen = base.resolve("chosen");

        assertThat(run("-Djava.io.tmpdir=" + impossible, "-Dio.netty.native.workdir=" + chosen))
                .isEqualTo("entries=1 workdir=" + chosen + " epoll=true");

        assertThat(log).contains("SQLite unpacks its native code into " + chosen);
        assertThat(data.resolve("native")).doesNotExist();
    }

    @Test
    void settingsThatDoNotWorkAreOverriddenWithAWarning() throws Exception {
        assertThat(run("-Dorg.sqlite.tmpdir=" + impossible, "-Dio.netty.native.workdir=" + impossible))
                .isEqualTo("entries=1 workdir=" + impossible + " epoll=true");
        assertThat(log)
                .containsOnlyOnce("-Dorg.sqlite.tmpdir is not used")
                .containsOnlyOnce("-Dio.netty.native.workdir is not used");
    }

    @Test
    void eachDirectoryIsNamedIfNoneWorks() throws Exception {
        Files.createFile(Files.createDirectory(data).resolve("native"));

        assertThat(run("-Djava.io.tmpdir=" + impossible, "-Dio.netty.native.workdir=" + impossible))
                .startsWith("NATIVE_LIBRARY_MISSING")
                .contains(impossible + " does not exist", data.resolve("native") + " cannot be written");
    }

    @Test
    void nettyThatWasUsedEarlierIsNamed() throws Exception {
        assertThat(run("-DnettyFirst=true", "-Dio.netty.native.workdir=" + base.resolve("file")))
                .startsWith("NATIVE_LIBRARY_MISSING")
                .contains("Netty was set to " + base.resolve("file") + " before the node started");
    }

    @Test
    void missingSqliteIsNamedAtTheFirstWriteAndLeavesNoFile() throws Exception {
        removeJar("sqlite-jdbc");

        assertThat(run()).startsWith("not written").contains("sqlite-jdbc", "is not on the class path");
        assertThat(data.resolve("store/coordination.db")).doesNotExist();
    }

    @Test
    void sqliteOfAnotherPlatformIsNamedAndTheStoreIsKept() throws Exception {
        assertThat(run()).startsWith("entries=1");
        Path slim = Files.copy(removeJar("sqlite-jdbc"), base.resolve("slim.jar"));
        try (FileSystem jar = FileSystems.newFileSystem(slim)) {
            for (String architecture : names(jar.getPath("org/sqlite/native/Linux"))) {
                Files.deleteIfExists(jar.getPath("org/sqlite/native/Linux", architecture, "libsqlitejdbc.so"));
            }
        }
        classPath.add(slim.toString());

        assertThat(run())
                .startsWith("NATIVE_LIBRARY_MISSING The native library of SQLite for Linux/")
                .doesNotContain("away");
        assertThat(names(data.resolve("store")))
                .allMatch(name -> name.startsWith("coordination.db") || name.equals("owner"));
    }

    @Test
    void quicOfAnotherPlatformIsNamed() throws Exception {
        classPath.removeIf(entry -> entry.contains("native-quic") && entry.contains("linux"));

        assertThat(run()).contains("is not on the class path", "with the classifier linux-");
    }

    @Test
    @EnabledForJreRange(max = JRE.JAVA_21)
    void listedModulesSufficeAndAKeyIsNotCalledDamagedWithoutThem() throws Exception {
        assertThat(run("--limit-modules", "java.management,java.sql,jdk.crypto.ec"))
                .startsWith("entries=1");

        // Logback needs that one.
        assertThat(run("--limit-modules", "java.xml"))
                .startsWith("UNSUPPORTED_RUNTIME")
                .contains("java.management,java.sql,jdk.crypto.ec to --add-modules");
    }
}
