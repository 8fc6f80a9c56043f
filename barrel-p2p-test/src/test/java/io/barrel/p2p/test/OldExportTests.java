package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An export with the default options is imported after the cluster has dropped its tombstones. */
class OldExportTests {

    private static final Duration RETENTION = Duration.ofMinutes(5);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.builder(1)
            .configure((config, index) -> config.replica(
                    ReplicaConfig.builder().tombstoneRetention(RETENTION).build()))
            .inMemory();

    private final BarrelP2p node = cluster.node(0).p2p();

    @Test
    void removedKeyStaysRemoved() throws IOException {
        ReplicatedMap<String, String> map = node.maps().map("m", MapFormat.TEXT, MapFormat.TEXT);
        map.put("kept", "v");
        map.put("removed", "v");
        byte[] export = exportContaining("removed");
        map.remove("removed");

        importLate(export);

        assertThat(map.snapshot()).containsOnlyKeys("kept");
    }

    @Test
    void finishedReminderDoesNotFireAgain() throws IOException {
        List<Occurrence> fired = new CopyOnWriteArrayList<>();
        node.reminders().handle("trials", fired::add);
        node.reminders().schedule("trials", "finished", Reminder.in(MINUTE.multipliedBy(3)));

        importLate(exportContaining("finished"));

        assertThat(fired).hasSize(1);
    }

    private byte[] exportContaining(String name) throws IOException {
        cluster.advance(MINUTE);
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        node.backups().export(ExportOptions.DEFAULT, lines);
        assertThat(lines.toByteArray()).asString().contains(name);
        cluster.advance(MINUTE);
        return lines.toByteArray();
    }

    private void importLate(byte[] export) throws IOException {
        cluster.advance(RETENTION.multipliedBy(3));
        assertThat(node.synchronization().status().tombstones()).isZero();
        node.backups().importLines(new ByteArrayInputStream(export), ImportMode.KEEP_VERSIONS);
        cluster.advance(MINUTE);
    }
}
