package io.barrel.p2p.sample;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.LeaderElection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Makes this node a candidate. The page shows the leader; {@code @LeaderOnly("board")} methods run only there. */
@Configuration(proxyBeanMethods = false)
class Leading {

    static final String ELECTION = "board";

    @Bean
    Candidacy candidacy(LeaderElection leaders) {
        return leaders.campaign(ELECTION);
    }
}
