package io.barrel.p2p;

import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.backup.ImportResult;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** A test of backups, exports and imports. */
abstract class BackupsTest extends LocalNodesTest {

    static ReplicatedMap<String, String> map(BarrelP2p node) {
        return node.maps().map("m", MapFormat.TEXT, MapFormat.TEXT);
    }

    static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
    }

    static BarrelP2p ready(LocalNode node) {
        done(node.p2p.synchronization().whenSynchronized());
        return node.p2p;
    }

    static String export(BarrelP2p node, ExportOptions.Builder options) throws IOException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        node.backups().export(options.build(), lines);
        return lines.toString(StandardCharsets.UTF_8);
    }

    /** Only the lines of the entries. */
    static String export(BarrelP2p node) throws IOException {
        return export(node, ExportOptions.builder().marks(false));
    }

    static ImportResult importLines(BarrelP2p node, String lines, ImportMode mode) throws IOException {
        return node.backups().importLines(new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)), mode);
    }
}
