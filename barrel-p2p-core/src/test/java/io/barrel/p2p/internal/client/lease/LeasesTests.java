package io.barrel.p2p.internal.client.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.state.claim.MixedGuarantees;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeasesTests {

    @Test
    void mixedGroupIsReportedWithoutTheOthers() {
        // Each report reads the clock once.
        AtomicLong reports = new AtomicLong();
        Problems problems = new Problems(reports::incrementAndGet);
        Leases leases =
                new Leases(LeaseConfig.DEFAULT, Scope.NONE, Optional::empty, new Claims(Optional::empty), problems);

        for (int job = 0; job < 100; job++) {
            leases.onNotice(new MixedGuarantees("job:" + job, NodeId.of("old@h")));
        }

        assertThat(reports).hasValue(100);
        assertThat(problems.snapshot()).hasSize(100);
    }
}
