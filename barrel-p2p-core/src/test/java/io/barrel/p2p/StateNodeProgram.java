package io.barrel.p2p;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.NodeId;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Loaded with today's core and with those since e3651f1, so it calls only what all have, but in {@link #isReady}. */
final class StateNodeProgram implements StateNode {

    static final int ANTI_ENTROPY_SECONDS = 1;

    private static final String FIRED = "fired";

    private final String name;
    final BarrelP2p node;
    private boolean handling;

    /** Starts a node in a {@link TimeLapseRuntime}. */
    StateNodeProgram(String name, Path directory, List<String> contacts, Clock clock, int speed) {
        this.name = name;
        // Without contacts, a node may wait that long before it runs reminders and jobs.
        ClaimConfig claims = contacts.isEmpty()
                ? ClaimConfig.builder().arrivalTimeout(Duration.ofSeconds(1)).build()
                : ClaimConfig.builder().build();
        node = BarrelP2p.create(
                BarrelP2pConfig.builder()
                        .nodeName(NodeId.of(name + "@test"))
                        .bindAddress("127.0.0.1")
                        .dataDir(directory)
                        .contactNodes(contacts)
                        .auth(AuthConfig.builder()
                                .cookie(Cookie.of(ReleasedNodeMain.COOKIE))
                                .build())
                        .link(LocalNode.PATIENT)
                        .with(claims)
                        .replica(ReplicaConfig.builder()
                                .antiEntropyPeriod(Duration.ofSeconds(ANTI_ENTROPY_SECONDS))
                                .build())
                        .build(),
                new TimeLapseRuntime(clock, speed));
        node.start();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String contact() {
        return node.node().orElseThrow().self().address().toString();
    }

    @Override
    public boolean runsE3651f1() {
        return Release.V_E3651F1.name().equals(getClass().getClassLoader().getName());
    }

    @Override
    public boolean isReady() {
        return !node.membership().views().active().isEmpty()
                && node.roster().count(MemberStatus.ALIVE) > 1
                && (runsE3651f1() || node.synchronization().status().isSynchronized());
    }

    @Override
    public CompletionStage<?> put(String table, String key, String value) {
        return table.equals(REMINDERS)
                ? node.reminders()
                        .schedule(table, key, Reminder.in(Duration.ofDays(365)).payload(value.getBytes(UTF_8)))
                : map(table).put(key, value);
    }

    @Override
    public CompletionStage<?> remove(String table, String key) {
        return table.equals(REMINDERS)
                ? node.reminders().cancel(table, key)
                : map(table).remove(key);
    }

    @Override
    public CompletionStage<?> clear(String map) {
        return map(map).clear();
    }

    @Override
    public Map<String, String> snapshot(String table) {
        return table.equals(REMINDERS)
                ? node.reminders().list(table).stream()
                        .collect(Collectors.toMap(
                                ReminderStatus::name,
                                reminder -> UTF_8.decode(reminder.payload()).toString()))
                : map(table).snapshot();
    }

    private ReplicatedMap<String, String> map(String map) {
        return node.maps()
                .map(
                        map,
                        MapFormat.TEXT,
                        MapFormat.TEXT,
                        MapOptions.builder().maxEntries(100_000).build());
    }

    @Override
    public CompletionStage<?> fire(String reminder) {
        if (!handling) {
            handling = true;
            node.reminders().handle(FIRED, occurrence -> {});
        }
        return node.reminders().schedule(FIRED, reminder, Reminder.in(Duration.ZERO));
    }

    @Override
    public long unfinished() {
        return node.reminders().status(FIRED).waiting();
    }

    @Override
    public void declareJob() {
        node.schedules().schedule("report", Recurrence.every(Duration.ofSeconds(1)), occurrence -> {});
    }

    @Override
    public List<Instant> jobRuns() {
        return node.schedules().jobs().stream()
                .flatMap(job -> job.lastRuns().stream())
                .map(JobRun::scheduledFor)
                .toList();
    }

    @Override
    public long bytesTransferred() {
        return node.transport().bytesSent() + node.transport().bytesReceived();
    }

    @Override
    public long entriesOnDisk() {
        return node.store().entries();
    }

    @Override
    public void stop() {
        node.stop();
    }
}
