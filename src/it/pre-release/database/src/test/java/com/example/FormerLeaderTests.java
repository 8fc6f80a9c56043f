package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.StaleFenceException;
import io.barrel.p2p.wire.NodeId;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** The application starts only if the fence waits for {@code schema.sql}, which creates its table. */
@SpringBootTest
class FormerLeaderTests {

    private static final Fence FORMER = new Fence(1, NodeId.of("one@shop"));
    private static final Fence LATER = new Fence(2, NodeId.of("two@shop"));

    @Autowired
    private Till till;

    @Autowired
    private Sales sales;

    @Test
    void entitiesOfAFormerLeaderAreRolledBack() {
        till.sell(FORMER, "tea", "milk");
        till.sell(LATER, "gin", "lime");
        assertThatExceptionOfType(StaleFenceException.class).isThrownBy(() -> till.sell(FORMER, "rum", "mint"));

        assertThat(sales.findAll()).extracting(Sale::item).containsExactlyInAnyOrder("tea", "milk", "gin", "lime");
    }
}
