package io.barrel.p2p.spring.boot.mistakes;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.testsupport.node.PatientNodes;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;

/** Has the code of elections and shard groups called. Only the host takes part in them. */
final class ElectionScripts {

    private static final int PARTITIONS = 2;

    private ElectionScripts() {}

    static void leadershipListener(Trial trial) {
        Candidacy candidacy = campaign(trial, CandidacyOptions.builder());
        AtomicBoolean toldOfLoss = new AtomicBoolean();
        trial.atEnd(candidacy.listen(leadership -> {
            if (leadership != null || trial.wasCalled()) {
                trial.call();
                toldOfLoss.set(leadership == null);
            }
        })::close);
        trial.awaitFirstCall();
        trial.pair.awaitSuccess("the resignation", candidacy.resign(Duration.ofHours(1)));
        trial.proceed("leader:" + trial.name);
        trial.pair.await("the listener is told of the loss").untilTrue(toldOfLoss);
        trial.awaitReport(trial.name);
    }

    static void fitCheck(Trial trial) {
        lead(trial, CandidacyOptions.builder().fit(() -> {
            trial.call();
            return true;
        }));
    }

    static void leaseArbiter(Trial trial) {
        Candidacy candidacy = lead(trial, CandidacyOptions.builder().guarantee(Guarantee.EXCLUSIVE));
        if (!trial.mistake.isThrown()) {
            // The first call has granted the lease, so only another leadership needs a further one.
            trial.pair.awaitSuccess("the resignation", candidacy.resign(Duration.ZERO));
        }
    }

    private static Candidacy lead(Trial trial, CandidacyOptions.Builder options) {
        Candidacy candidacy = campaign(trial, options);
        trial.awaitFirstCall();
        trial.proceed();
        trial.awaitReport(trial.name);
        trial.pair.await("the node leads").until(() -> candidacy.leadership().isPresent());
        return candidacy;
    }

    private static Candidacy campaign(Trial trial, CandidacyOptions.Builder options) {
        Candidacy candidacy = trial.node().leaders().campaign(trial.name, options.build());
        trial.atEnd(candidacy::close);
        return candidacy;
    }

    static void shardAcquired(Trial trial) {
        Set<Integer> acquired = ConcurrentHashMap.newKeySet();
        IntConsumer onAcquired = partition -> {
            trial.call();
            acquired.add(partition);
        };
        trial.atEnd(join(trial, onAcquired, partition -> {})::close);
        trial.awaitFirstCall();
        trial.proceed();
        trial.awaitReport(trial.name);
        trial.pair.await("all partitions are acquired").until(() -> acquired.size() == PARTITIONS);
    }

    static void shardReleasing(Trial trial) {
        ShardGroup group = join(trial, partition -> {}, partition -> trial.call());
        trial.pair.await("all partitions are held").until(() -> group.held().size() == PARTITIONS);
        CompletableFuture<?> closing = Trial.inBackground(group::close);
        trial.awaitFirstCall();
        trial.proceed();
        trial.awaitReport(trial.name);
        trial.pair.awaitSuccess("the close of the group", closing);
    }

    /** With one thread for each method, so that one partition's call follows the other's. */
    private static ShardGroup join(Trial trial, IntConsumer onAcquired, IntConsumer onReleasing) {
        ShardOptions options = ShardOptions.builder()
                .partitions(PARTITIONS)
                .acquireThreads(1)
                .releaseThreads(1)
                .releaseTimeout(PatientNodes.TIMEOUT)
                .build();
        return trial.node().shards().join(trial.name, options, new ShardListener() {
            @Override
            public void acquired(int partition, Fence fence) {
                onAcquired.accept(partition);
            }

            @Override
            public void releasing(int partition) {
                onReleasing.accept(partition);
            }

            @Override
            public void lost(int partition) {}
        });
    }
}
