package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.LeaderElection;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class FeedConfiguration {

    @Bean
    Candidacy feedCandidacy(LeaderElection elections, Feed feed) {
        Candidacy candidacy = elections.campaign("feed");
        candidacy.listen(leadership -> {
            try {
                feed.setRunning(leadership != null);
            } catch (RuntimeException e) {
                if (leadership != null) {
                    candidacy.resign(Duration.ofSeconds(30));
                }
                throw e;
            }
        });
        return candidacy;
    }

    interface Feed {

        void setRunning(boolean running);
    }
}
