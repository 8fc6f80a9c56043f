package com.example.bank;

import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Configuration
class Work {

    @Bean
    JobDetail statements() {
        return JobBuilder.newJob(Statements.class).withIdentity("statements").storeDurably().build();
    }

    public static class Statements implements Job {

        @Override
        public void execute(JobExecutionContext context) {}
    }

    @Component("interest")
    @Profile("!interest")
    static class OnEveryInstance {

        @Scheduled(cron = "* * * * * *")
        @Transactional
        void credit() {}
    }

    @Component("interest")
    @Profile("interest")
    static class OnOneInstance {

        private final JdbcTemplate database;

        OnOneInstance(JdbcTemplate database) {
            this.database = database;
        }

        @P2pScheduled(name = "interest", cron = "* * * * * *", zone = "UTC")
        void credit(Occurrence occurrence) {
            database.update("insert into interest (tick) values (?)", occurrence.id());
        }
    }
}
