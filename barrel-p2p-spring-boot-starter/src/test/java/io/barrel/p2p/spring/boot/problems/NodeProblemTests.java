package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.schedule.Recurrence;
import java.time.Duration;
import java.util.List;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.context.annotation.Bean;

/** The problems of a node, its neighbours and its application. */
class NodeProblemTests extends ProblemRows {

    @Row(ProblemCode.NODE_STOPPED)
    void errorStopsTheNode() {
        Instance a = cluster.start("a");
        absentOn(a);

        a.failLoop(new NoClassDefFoundError("com/example/Codec"));
        await("the supervisor's thread stops the node")
                .atMost(Duration.ofMinutes(1))
                .until(() -> a.node().node().isEmpty());
        // Returns when that thread has finished.
        a.node().stop();

        assertThat(begins("error", null)).contains("com/example/Codec");
        endsAfter("Put the library of that class on the class path", a::start);
    }

    @Row(ProblemCode.NODE_ISOLATED)
    void networkDropsAllPackets() {
        Instance a = cluster.start("a");
        cluster.start("b");
        absentOn(a);

        cluster.isolate(a);

        begins("error", null);
        endsAfter("UDP", cluster.network::heal);
    }

    @Row(ProblemCode.NOT_JOINED)
    void seedNodeIsSilent() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b", "barrel.p2p.contact-nodes=");
        absentOn(b);

        cluster.isolate(b);
        b.start("barrel.p2p.contact-nodes=" + a.address());

        assertThat(begins("warning", null)).contains(a.address());
        endsAfter("UDP", cluster.network::heal);
    }

    @Row(ProblemCode.MEMBER_SUSPECTED)
    void memberPauses() {
        Instance a = cluster.start("a", "barrel.p2p.roster.suspicion-timeout=5m", "barrel.p2p.roster.suspicion-min=5m");
        Instance b = cluster.start("b");
        absentOn(a);

        b.host.pause();

        begins("warning", "b@test");
        endsAfter("GC pause", b.host::resume);
    }

    @Row(ProblemCode.NODE_PAUSING)
    void nodeKeepsPausing() {
        Instance a = cluster.start("a");
        pause(a, Duration.ofSeconds(10));
        absentOn(a);

        for (int i = 0; i < 4; i++) {
            pause(a, Duration.ofSeconds(2));
        }

        assertThat(begins("warning", null)).contains("has paused");
        endsAfter("Raise the heap (-Xmx) or the CPU limit", () -> cluster.advance(Duration.ofSeconds(30)));
    }

    private void pause(Instance instance, Duration duration) {
        instance.host.pause();
        cluster.advance(duration);
        instance.host.resume();
    }

    @Row(ProblemCode.NAME_CONFLICT)
    void twoApplicationsUseOneElection() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b", "spring.application.name=billing");
        a.node().leaders().campaign("cleanup");
        absentOn(a);

        b.node().leaders().campaign("cleanup");

        assertThat(begins("warning", "cleanup")).contains("billing");
        assertThat(cluster.log.alarms())
                .filteredOn(LogCapture.Line::logger, "io.barrel.p2p.Problems")
                .anyMatch(line -> line.keys().contains("otherApplication=\"billing\""));
        String scope = "barrel.p2p.scope=application";
        endsAfter(scope + " in both", () -> {
            b.start(scope).node().leaders().campaign("cleanup");
            a.start(scope).node().leaders().campaign("cleanup");
        });
    }

    @Row(ProblemCode.NAME_CONFLICT)
    void twoApplicationsGiveOneJobDifferentTimes() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b", "spring.application.name=billing");
        a.node().schedules().schedule("cleanup", Recurrence.every(Duration.ofSeconds(2)), run -> {});
        absentOn(b);

        b.node().schedules().schedule("cleanup", Recurrence.every(Duration.ofSeconds(3)), run -> {});

        begins("warning", "cleanup");
        assertThat(a.problems()).singleElement().asString().contains("name_conflict", "billing");
        assertThat(List.of(a, b)).allMatch(each -> each.node().nameConflicts().size() == 1);
        endsAfter(
                "barrel.p2p.scope=application",
                () -> a.start("barrel.p2p.scope=application")
                        .node()
                        .schedules()
                        .schedule("cleanup", Recurrence.every(Duration.ofSeconds(2)), run -> {}));
    }

    @Row(ProblemCode.EVICTIONS_LOCAL)
    void applicationHasItsOwnCacheManager() {
        cluster.start("a");
        Instance b = cluster.start("b");
        absentOn(b);

        b.sources(LocalCaches.class).start();

        begins("warning", "prices");
        String local = "barrel.p2p.cache.enabled=false";
        endsAfter(local, () -> b.start(local));
    }

    @EnableCaching
    static class LocalCaches {

        @Bean
        CacheManager prices() {
            return new CompositeCacheManager(new ConcurrentMapCacheManager());
        }
    }

    @Row(ProblemCode.CODEC_ARCHIVED)
    void nodeRunsOnTheIncubatorCodec() {
        Instance a = cluster.add("a").codec("netty-codec-quic 4.2.19.Final").start();
        absentOn(a);

        a.codec("netty-incubator-codec-quic 0.0.75.Final").start();

        assertThat(begins("advice", null)).contains("netty-incubator-codec-quic 0.0.75.Final");
        assertThat(cluster.log.alarms()).isEmpty();
        endsAfter(
                "barrel-p2p-netty-quic",
                () -> a.codec("netty-codec-quic 4.2.19.Final").start());
    }
}
