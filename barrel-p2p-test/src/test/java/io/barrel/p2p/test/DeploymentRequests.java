package io.barrel.p2p.test;

import io.barrel.p2p.test.RecordedChange.EntryName;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Random requests of users to the nodes of a deployment. */
final class DeploymentRequests {

    /** The only map that is cleared, so that a {@code clear} hides no loss in the other. */
    private static final String CLEARED = "sessions";

    private static final List<String> SPACES =
            List.of("settings", "settings", CLEARED, EntryName.REMINDERS, EntryName.REMINDERS);

    private final Deployment deployment;
    private final SplittableRandom random;

    DeploymentRequests(Deployment deployment, SplittableRandom random) {
        this.deployment = deployment;
        this.random = random;
    }

    /** A few writes and removals, each on one of these nodes. */
    void some(List<DeployedNode> nodes) {
        for (int i = random.nextInt(1, 2 + 2 * nodes.size()); i > 0; i--) {
            DeployedApplication application = any(nodes).application();
            int what = random.nextInt(10);
            RecordedChange change;
            if (what < 3) {
                change = application.remove(keyKnownTo(application));
            } else {
                change = application.write(what == 3 ? oldKey() : newKey(any(SPACES)), time());
            }
            addToTrace(change);
            deployment.advance(random.nextInt(1, 60));
        }
    }

    /** More lasting entries than one message carries. */
    void many(DeployedNode node) {
        String space = random.nextInt(4) == 0 ? EntryName.REMINDERS : SPACES.get(0);
        int count = random.nextInt(600, 1_600);
        deployment.addToTrace(count + " entries of " + space + " on " + node);
        RecordedChange last = node.application().write(newKey(space), null);
        for (int i = 1; i < count; i++) {
            last = node.application().write(newKey(space), null);
        }
        awaitAcknowledgement(last);
    }

    /** A write on one node, and its removal on another as soon as it is acknowledged. */
    void writeThenRemove(DeployedNode writer, DeployedNode remover) {
        RecordedChange write = writer.application().write(newKey(any(SPACES)), null);
        addToTrace(write);
        awaitAcknowledgement(write);
        addToTrace(remover.application().remove(write.key));
        deployment.advance(1);
    }

    /** Reminders that are due within seconds. */
    List<EntryName> dueSoon(DeployedNode node) {
        return random.ints(6, 2_000, 12_000)
                .mapToObj(
                        millis -> node.application().write(newKey(EntryName.REMINDERS), Duration.ofMillis(millis)).key)
                .toList();
    }

    /** Lasting values, and reminders that are due in that time. */
    List<EntryName> lasting(DeployedNode node, Duration due) {
        List<RecordedChange> writes = SPACES.stream()
                .map(this::newKey)
                .map(key -> node.application().write(key, key.isReminder() ? due : null))
                .toList();
        writes.forEach(this::addToTrace);
        writes.forEach(this::awaitAcknowledgement);
        return writes.stream().map(write -> write.key).toList();
    }

    /** Removes most of these keys, and overwrites some. */
    void change(DeployedNode node, List<EntryName> keys) {
        for (EntryName key : keys) {
            int what = random.nextInt(5);
            if (what > 0) {
                addToTrace(
                        what == 1
                                ? node.application().write(key, null)
                                : node.application().remove(key));
            }
        }
        deployment.advance(1_000);
    }

    void clear(DeployedNode node) {
        addToTrace(node.application().remove(new EntryName(CLEARED, "")));
        deployment.advance(1);
    }

    void awaitAcknowledgement(RecordedChange change) {
        if (!deployment.await(() -> change.acknowledged)) {
            throw new IllegalStateException("A node that runs has not acknowledged " + change);
        }
    }

    private void addToTrace(RecordedChange change) {
        deployment.addToTrace((change.value == null ? "remove " : "write " + change.value + " to ") + change.key
                + " on n" + change.origin.node);
    }

    EntryName newKey(String space) {
        return new EntryName(space, "k" + deployment.record().keys().size());
    }

    /** Users mostly remove what they see. */
    private EntryName keyKnownTo(DeployedApplication application) {
        EntryName key = oldKey();
        for (int i = 0; i < 3 && application.read(key) == null; i++) {
            key = oldKey();
        }
        return key;
    }

    /** One of the latest keys, or any. */
    private EntryName oldKey() {
        List<EntryName> keys = deployment.record().keys().stream()
                .filter(key -> SPACES.contains(key.space()))
                .toList();
        if (keys.isEmpty()) {
            return newKey(any(SPACES));
        }
        return any(random.nextBoolean() ? keys : keys.subList(Math.max(0, keys.size() - 4), keys.size()));
    }

    private @Nullable Duration time() {
        return switch (random.nextInt(10)) {
            case 0, 1 -> Duration.ofMillis(random.nextInt(100, 10_000));
            case 2 -> Duration.ofMinutes(random.nextInt(1, 3_000));
            default -> null;
        };
    }

    private <T> T any(List<T> among) {
        return among.get(random.nextInt(among.size()));
    }
}
