package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.test.internal.memory.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The outside record of what the application has written and the nodes have acknowledged. */
final class Ledger {

    static final String TOPIC = "orders";

    private final VirtualTime time;
    private final Map<String, List<Change>> keys = new LinkedHashMap<>();
    private final Map<String, Change> reminders = new LinkedHashMap<>();
    private final List<Change> all = new ArrayList<>();

    /** A write, a removal or a reminder. If it was not acknowledged or is given up, it may or may not have effect. */
    static final class Change {

        final Pod writer;
        final long madeAt;

        /** Null for a removal. */
        private final @Nullable String value;

        long acknowledgedAt = Pod.NEVER;
        private long dueAt;
        private boolean givenUp;
        private boolean fired;

        private Change(Pod writer, long madeAt, @Nullable String value) {
            this.writer = writer;
            this.madeAt = madeAt;
            this.value = value;
        }

        private boolean isBinding() {
            return acknowledgedAt != Pod.NEVER && !givenUp;
        }
    }

    Ledger(VirtualTime time) {
        this.time = time;
    }

    void put(Instance instance, String key) {
        String value = "v" + all.size();
        keys.computeIfAbsent(key, any -> new ArrayList<>())
                .add(track(instance, value, map(instance).put(key, value)));
    }

    void remove(Instance instance, String key) {
        keys.computeIfAbsent(key, any -> new ArrayList<>())
                .add(track(instance, null, map(instance).remove(key)));
    }

    void remind(Instance instance, Duration delay) {
        String name = "r" + all.size();
        Change change = track(instance, name, instance.node.reminders().schedule(TOPIC, name, Reminder.in(delay)));
        change.dueAt = time.now() + delay.toMillis();
        reminders.put(name, change);
    }

    private Change track(Instance instance, @Nullable String value, CompletionStage<Void> result) {
        Change change = new Change(instance.pod, time.now(), value);
        all.add(change);
        result.thenRun(() -> change.acknowledgedAt = time.now());
        return change;
    }

    /** Records that a reminder has fired, and returns how it was scheduled. */
    Change onFired(String name) {
        Change change = Objects.requireNonNull(reminders.get(name));
        change.fired = true;
        return change;
    }

    /** Permits the loss of some of the changes so far. */
    void giveUp(Predicate<Change> chosen) {
        all.stream().filter(chosen).forEach(change -> change.givenUp = true);
    }

    long acknowledged() {
        return all.stream().filter(change -> change.acknowledgedAt != Pod.NEVER).count();
    }

    long givenUp() {
        return all.stream()
                .filter(change -> change.acknowledgedAt != Pod.NEVER && change.givenUp)
                .count();
    }

    /** An acknowledged reminder that was due by then and has not fired. */
    Optional<String> overdue(long dueBy) {
        return reminders.values().stream()
                .filter(change -> change.isBinding() && !change.fired && change.dueAt <= dueBy)
                .findFirst()
                .map(change -> "the reminder " + describe(change) + " has not fired");
    }

    /** One of the chosen changes that the node lacks, although it was acknowledged and nothing has replaced it. */
    Optional<String> missingOn(Instance instance, Predicate<Change> chosen) {
        Map<String, String> content = map(instance).snapshot();
        for (Map.Entry<String, List<Change>> key : keys.entrySet()) {
            String found = content.get(key.getKey());
            List<Change> changes = key.getValue();
            for (int i = changes.size() - 1; i >= 0 && !Objects.equals(changes.get(i).value, found); i--) {
                if (changes.get(i).isBinding() && chosen.test(changes.get(i))) {
                    return Optional.of(
                            instance + " has " + found + " for " + key.getKey() + ", not " + describe(changes.get(i)));
                }
            }
        }
        return reminders.entrySet().stream()
                .filter(entry ->
                        entry.getValue().isBinding() && !entry.getValue().fired && chosen.test(entry.getValue()))
                .filter(entry ->
                        instance.node.reminders().find(TOPIC, entry.getKey()).isEmpty())
                .findFirst()
                .map(entry -> instance + " lacks the reminder " + describe(entry.getValue()));
    }

    private static String describe(Change change) {
        return Objects.requireNonNullElse(change.value, "the removal") + " (acknowledged by " + change.writer
                + " after " + change.acknowledgedAt / 1_000 + " s)";
    }

    private static ReplicatedMap<String, String> map(Instance instance) {
        return instance.node.maps().map("settings", MapFormat.TEXT, MapFormat.TEXT);
    }
}
