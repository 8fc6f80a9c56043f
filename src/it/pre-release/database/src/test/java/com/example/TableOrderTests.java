package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.spring.boot.jdbc.JdbcFence;
import io.barrel.p2p.wire.NodeId;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;

/** Without JPA nothing but the fence itself makes it wait for {@code schema.sql}, which fails if the table exists. */
@SpringBootTest(classes = TableOrderTests.Desk.class)
class TableOrderTests {

    @Autowired
    private Desk desk;

    @Autowired
    private JdbcTemplate jdbc;

    @Test
    void fenceUsesTheTableOfTheApplication() {
        desk.fence.run(new Fence(1, NodeId.of("one@shop")), "desk", () -> {});

        assertThat(jdbc.queryForList("select name from p2p_fence", String.class))
                .containsExactly("desk");
    }

    @EnableAutoConfiguration(
            exclude = {HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class})
    static class Desk {

        private final JdbcFence fence;

        Desk(JdbcFence fence) {
            this.fence = fence;
        }
    }
}
