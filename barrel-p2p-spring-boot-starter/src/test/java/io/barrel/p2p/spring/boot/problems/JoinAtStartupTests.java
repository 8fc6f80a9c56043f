package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.client.MembershipClient;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.membership.Membership;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

/** Restarts of a node without seed nodes, beside a member that does not dial it. */
@Tag("long")
class JoinAtStartupTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @AutoClose
    private final VirtualCluster cluster;

    private final Instance member;
    private final Instance joiner;

    JoinAtStartupTests(@TempDir Path directory) {
        cluster = new VirtualCluster(directory);
        member = cluster.add("a").sources(UsesMaps.class).start();
        joiner = cluster.add("b").sources(UsesMaps.class).set("barrel.p2p.contact-nodes=");
    }

    @Test
    void runnerThatJoinsIsCalledAtOnce() {
        joiner.beans(context -> context.registerBean(
                ApplicationRunner.class,
                () -> arguments -> context.getBean(Membership.class).join(member.address())));

        assertThat(restartAfter(() -> {})).isLessThan(MINUTE);
        assertThat(joiner.map("prices").get("tea")).contains("3");
    }

    @Test
    void listenerThatJoinsIsCalledSoonAlthoughARunnerReads() {
        ApplicationListener<ApplicationReadyEvent> joins = new ApplicationListener<>() {
            @Override
            public void onApplicationEvent(ApplicationReadyEvent event) {
                event.getApplicationContext().getBean(Membership.class).join(member.address());
            }
        };
        joiner.beans(context -> {
            context.addApplicationListener(joins);
            context.registerBean(
                    ApplicationRunner.class,
                    () -> arguments -> context.getBean(ReplicatedMaps.class)
                            .map("prices", MapFormat.TEXT, MapFormat.TEXT)
                            .get("tea"));
        });

        assertThat(restartAfter(() -> {})).isLessThan(MINUTE);

        cluster.advance(MINUTE);

        assertThat(joiner.map("prices").get("tea")).contains("3");
    }

    @Test
    void nodeThatAnOperatorHasJoinedWaitsForItsMembers() {
        assertThat(restartAfter(() -> ((MembershipClient) joiner.node().membership()).joinOnce(member.address())))
                .isGreaterThan(MINUTE);
    }

    /** How long the second start takes. */
    private Duration restartAfter(Runnable inFirstRun) {
        joiner.start();
        inFirstRun.run();
        cluster.advance(MINUTE);
        joiner.stop();
        cluster.join(member.map("prices").put("tea", "3"));
        Instant began = cluster.now();
        joiner.start();
        return Duration.between(began, cluster.now());
    }

    record UsesMaps(ReplicatedMaps maps) {}
}
