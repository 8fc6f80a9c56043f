package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.store.SyncStatus;
import io.barrel.p2p.test.internal.memory.VirtualTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** The work of the application on all instances, and the rules that this work must never break. */
final class Application {

    private static final String BEST_EFFORT = "best-effort";
    private static final String EXCLUSIVE = "exclusive";
    private static final Duration JOB_PERIOD = Duration.ofSeconds(15);
    private static final int KEYS = 12;

    final Ledger ledger;

    private final Setup setup;
    private final Kubelet kubelet;
    private final VirtualTime time;
    private final SplittableRandom random;
    private final Story story;
    private final Set<Pod.Volume> servedFrom = new HashSet<>();
    private long jobRanAt = -1;

    /** Whether requests arrive, about one in six seconds. */
    boolean busy = true;

    Application(Setup setup, Kubelet kubelet, VirtualTime time, SplittableRandom random, Story story) {
        this.setup = setup;
        this.kubelet = kubelet;
        this.time = time;
        this.random = random;
        this.story = story;
        this.ledger = new Ledger(time);
    }

    /** Declares a job, a handler of reminders and the elections on a node that has just started. */
    void declare(Instance instance) {
        instance.node.schedules().schedule("report", Recurrence.every(JOB_PERIOD), run -> {
            jobRanAt = time.now();
            requireSynchronized(instance, "runs the job");
            requireNoMemberWithoutDatabase(instance, "runs the job");
        });
        instance.node.reminders().handle(Ledger.TOPIC, run -> {
            Ledger.Change reminder = ledger.onFired(run.job());
            requireSynchronized(instance, "fires " + run.job());
            if (reminder.writer.template.password() != kubelet.database.password) {
                requireNoMemberWithoutDatabase(instance, "fires the older reminder " + run.job());
            }
        });
        instance.node.leaders().campaign(BEST_EFFORT);
        if (setup.database()) {
            instance.node
                    .leaders()
                    .campaign(
                            EXCLUSIVE,
                            CandidacyOptions.builder()
                                    .guarantee(Guarantee.EXCLUSIVE)
                                    .build());
        }
    }

    /** Is called each second. Sends a request to a pod that serves, and checks the leaders. */
    void tick() {
        if (busy && random.nextInt(6) == 0) {
            request();
        }
        if (setup.database()) {
            leaders(BEST_EFFORT).forEach(leader -> requireNoMemberWithoutDatabase(leader, "leads"));
            List<Instance> holders = leaders(EXCLUSIVE);
            if (holders.size() > 1) {
                story.violate("the exclusive election has the leaders " + holders);
            }
        }
    }

    /** Writes or removes an entry, or schedules a reminder, if a pod serves. */
    void request() {
        List<Instance> serving = kubelet.running().stream()
                .filter(instance -> instance.pod.ready && instance.pod.hasProbe)
                .toList();
        if (serving.isEmpty()) {
            return;
        }
        Instance instance = serving.get(random.nextInt(serving.size()));
        String key = "k" + random.nextInt(KEYS);
        switch (random.nextInt(6)) {
            case 0 -> ledger.remove(instance, key);
            case 1, 2 -> ledger.remind(instance, Duration.ofSeconds(random.nextInt(1, 150)));
            default -> ledger.put(instance, key);
        }
    }

    /**
     * Law 3: a node that becomes ready has what was acknowledged before it started. If none serves and there is no
     * database, a directory that has served can only answer for itself.
     */
    void requireData(Instance instance) {
        boolean onItsOwn = !setup.database()
                && kubelet.running().stream()
                        .noneMatch(other -> !other.equals(instance)
                                && other.wasReady
                                && other.pod.template.reaches(instance.pod.template)
                                && other.pod.template.cookie().equals(instance.pod.template.cookie()))
                && servedFrom.contains(instance.pod.volume);
        servedFrom.add(instance.pod.volume);
        ledger.missingOn(
                        instance,
                        change -> change.acknowledgedAt < instance.startedAt
                                && (!onItsOwn || change.writer.volume.equals(instance.pod.volume)))
                .ifPresent(missing -> story.violate("ready without the data: " + missing));
    }

    /** What keeps the cluster from being healthy: lost data, or work that was due since then and is not done. */
    Optional<String> shortcoming(long since) {
        for (String election : setup.database() ? List.of(BEST_EFFORT, EXCLUSIVE) : List.of(BEST_EFFORT)) {
            List<Instance> leaders = leaders(election);
            if (leaders.size() != 1) {
                return Optional.of("the " + election + " election has the leaders " + leaders);
            }
        }
        if (jobRanAt < since) {
            return Optional.of("the job does not run");
        }
        return ledger.overdue(since)
                .or(() -> kubelet.running().stream()
                        .filter(instance -> instance.pod.isManaged())
                        .flatMap(instance -> lossOn(instance).stream())
                        .findFirst());
    }

    /** Laws 1, 2, 4 and 5: no fault here is a reason to lose an acknowledged change, or to set one aside. */
    private Optional<String> lossOn(Instance instance) {
        SyncStatus status = instance.node.synchronization().status();
        if (status.setAside() + status.droppedEarly() > 0) {
            return Optional.of(instance + " has set entries aside or dropped them: " + status);
        }
        return status.hasBeenSynchronized()
                ? ledger.missingOn(instance, change -> true)
                : Optional.of(instance + " is not synchronized");
    }

    private List<Instance> leaders(String election) {
        return kubelet.running().stream()
                .filter(instance -> instance.node.leaders().isLeader(election))
                .toList();
    }

    private void requireSynchronized(Instance instance, String work) {
        if (!instance.hasBeenSynchronized()) {
            story.violate(instance + " " + work + " before it is synchronized");
        }
    }

    /** A member that has lost its database goes on with the best-effort work, so a newcomer must leave it alone. */
    private void requireNoMemberWithoutDatabase(Instance instance, String work) {
        int password = kubelet.database.password;
        if (instance.pod.template.password() == password) {
            kubelet.running().stream()
                    .filter(member -> member.pod.template.password() != password)
                    .findFirst()
                    .ifPresent(member -> story.violate(
                            instance + " " + work + " while " + member + " answers without its database"));
        }
    }
}
