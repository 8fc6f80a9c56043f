package io.barrel.p2p.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitIgnoreTests {

    @TempDir
    private Path parent;

    private Path data;
    private Path keys;

    @BeforeEach
    void makeDirectories() throws IOException {
        data = Files.createDirectory(parent.resolve("data"));
        keys = Files.createDirectory(data.resolve("keys"));
        Files.createFile(data.resolve("lock"));
        Files.createFile(data.resolve("node.state.tmp"));
        Files.createFile(keys.resolve("node.key"));
    }

    @Test
    void dataDirectoryIsLeftOutAsAWhole() {
        GitIgnore.write(data, List.of(keys, data.resolve("quic")));
        assertThat(data.resolve(".gitignore")).hasContent("*\n");
        assertThat(keys.resolve(".gitignore")).doesNotExist();
        assertThat(data.resolve("quic")).doesNotExist();
    }

    @Test
    void dataDirectoryWithAStoreAndNativeLibrariesIsLeftOutToo() throws IOException {
        Files.createDirectory(data.resolve("store"));
        Files.createDirectory(data.resolve("native"));
        GitIgnore.write(data, List.of(keys));
        assertThat(data.resolve(".gitignore")).hasContent("*\n");
    }

    @Test
    void directoryWithOtherPeoplesFilesIsLeftAloneButItsKeysAreNot() throws IOException {
        Files.createFile(data.resolve("products.csv"));
        GitIgnore.write(data, List.of(keys));
        assertThat(data.resolve(".gitignore")).doesNotExist();
        assertThat(keys.resolve(".gitignore")).hasContent("*\n");
    }

    @Test
    void keysElsewhereAreLeftOutUnlessOtherPeoplesFilesAreBesideThem() throws IOException {
        Path own = Files.createDirectory(parent.resolve("own"));
        Path shared = Files.createDirectory(parent.resolve("shared"));
        Files.createFile(own.resolve("node.crt"));
        Files.createFile(shared.resolve("ca.pem"));
        GitIgnore.write(data, List.of(own, shared));
        assertThat(own.resolve(".gitignore")).hasContent("*\n");
        assertThat(shared.resolve(".gitignore")).doesNotExist();
    }

    @Test
    void gitignoreThatIsThereIsKept() throws IOException {
        Path file = Files.writeString(data.resolve(".gitignore"), "*.log\n");
        GitIgnore.write(data, List.of(keys));
        assertThat(file).hasContent("*.log\n");
        assertThat(keys.resolve(".gitignore")).hasContent("*\n");

        Files.writeString(file, "*\n!.gitignore\n");
        Files.delete(keys.resolve(".gitignore"));
        GitIgnore.write(data, List.of(keys));
        assertThat(keys.resolve(".gitignore")).doesNotExist();
    }
}
