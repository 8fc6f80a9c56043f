package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs every command of docs/how-to/backup.md, in order, on a node that has the lines that the page shows. */
@Tag("long")
class BackupPageTests {

    @Test
    void commandsDoWhatThePageSays(@TempDir Path directory) throws IOException, InterruptedException {
        Page page = Page.of("how-to/backup.md");
        Iterator<String> command = page.commands().iterator();
        String lines = page.blocks("text").get(0);
        try (NodeApplication node =
                NodeApplication.start(directory.resolve("data"), "management.endpoint.p2p.access=unrestricted")) {
            node.node()
                    .synchronization()
                    .whenSynchronized()
                    .toCompletableFuture()
                    .join();
            node.node()
                    .backups()
                    .importLines(
                            new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)), ImportMode.KEEP_VERSIONS);
            ReplicatedMap<String, String> flags = node.node().maps().map("flags", MapFormat.TEXT, MapFormat.TEXT);
            Shell shell = new Shell(directory).host("orders-1", node);

            shell.run(command.next());
            String time = "\"snapshotAt\":\"[^\"]+\"";
            assertThat(Files.readString(directory.resolve("orders.jsonl")).replaceFirst(time, ""))
                    .isEqualTo(lines.replaceFirst(time, ""));
            flags.clear().toCompletableFuture().join();
            JsonNode imported = json(shell.run(command.next()));
            assertThat(imported.propertyNames())
                    .containsExactlyElementsOf(json(page.blocks("json").get(0)).propertyNames());
            assertThat(imported.path("superseded").asInt()).isEqualTo(1);
            assertThat(imported.path("unchanged").asInt()).isEqualTo(2);
            assertThat(flags.get("beta")).isEmpty();

            shell.run(command.next());
            assertThat(json(shell.run(command.next())).path("imported").asInt()).isEqualTo(1);
            assertThat(flags.get("beta")).contains("true");

            JsonNode backup = json(shell.run(command.next()));
            JsonNode shown = json(page.blocks("json").get(1));
            assertThat(backup.propertyNames()).containsExactlyElementsOf(shown.propertyNames());
            shell.replace(shown.path("file").asString(), backup.path("file").asString());
            assertThat(json(shell.run(command.next())).path("unchanged").asInt())
                    .isEqualTo(3);
            assertThat(json(shell.run(command.next())).path("files").findValues("file"))
                    .containsExactly(backup.path("file"));
            assertThat(shell.run(command.next()).lines())
                    .hasSize(5)
                    .filteredOn(line -> json(line).has("version"))
                    .hasSize(3);
            shell.run(command.next());
            assertThat(Path.of(backup.path("path").asString())).doesNotExist();
            assertThat(command).isExhausted();
        }
    }

    private static JsonNode json(String text) {
        return new JsonMapper().readTree(text);
    }
}
