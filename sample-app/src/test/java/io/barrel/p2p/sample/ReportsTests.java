package io.barrel.p2p.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.sample.Reports.Count;
import io.barrel.p2p.sample.Reports.Report;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReportsTests {

    private static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

    private final BarrelP2p node = mock(RETURNS_DEEP_STUBS);
    private final P2pTemplate template = mock();
    private final EventFeed feed = new EventFeed();
    private final Reports reports = new Reports(node, template, feed);

    @Test
    void jobBroadcastsHowManyAreAlive() {
        given(node.roster().count(MemberStatus.ALIVE)).willReturn(3);
        given(template.publish(anyString(), any())).willReturn(CompletableFuture.completedFuture(null));

        reports.count(Occurrence.of("report", NOON));

        verify(template).publish("reports", new Count(NOON, 3));
    }

    @Test
    void reportThatComesAgainFromAnotherNodeIsShownOnce() {
        reports.on(new Count(NOON, 3), NodeId.of("a@host"));
        reports.on(new Count(NOON, 2), NodeId.of("b@host"));

        assertThat(reports.last()).containsExactly(new Report(NOON, "b@host", 2));
        assertThat(feed.touches()).isEqualTo(2);
    }

    @Test
    void lastReportsAreKeptNewestFirst() {
        for (int i = 0; i <= Reports.CAPACITY; i++) {
            reports.on(new Count(NOON.plusSeconds(i), 3), NodeId.of("a@host"));
        }

        assertThat(reports.last()).hasSize(Reports.CAPACITY);
        assertThat(reports.last().get(0).due()).isEqualTo(NOON.plusSeconds(Reports.CAPACITY));
    }
}
