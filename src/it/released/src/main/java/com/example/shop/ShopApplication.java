package com.example.shop;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.security.AdmissionPolicy;
import io.barrel.p2p.spring.boot.autoconfigure.BarrelP2pCustomizer;
import io.barrel.p2p.spring.boot.cache.CacheKeyWriter;
import io.barrel.p2p.spring.boot.jdbc.P2pDataSource;
import io.barrel.p2p.spring.boot.jdbc.P2pTransactionManager;
import io.barrel.p2p.spring.boot.schedule.DefaultP2pTaskObservationConvention;
import io.barrel.p2p.spring.boot.schedule.P2pTaskObservationContext;
import io.barrel.p2p.spring.boot.schedule.P2pTaskObservationConvention;
import io.barrel.p2p.wire.Assurance;
import io.micrometer.common.KeyValues;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Has two databases. The cluster's tables are not in the primary one. */
@SpringBootApplication
@EnableCaching
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "1h")
public class ShopApplication {

    public static void main(String[] args) {
        SpringApplication.run(ShopApplication.class, args);
    }

    @Bean
    @Primary
    HikariDataSource stock() {
        return pool("stock");
    }

    @Bean
    @Primary
    JdbcTransactionManager stockTransactions(DataSource stock) {
        return new JdbcTransactionManager(stock);
    }

    @Bean
    @P2pDataSource
    HikariDataSource orders() {
        HikariDataSource orders = pool("orders");
        new ResourceDatabasePopulator(new ClassPathResource("tables.sql")).execute(orders);
        return orders;
    }

    @Bean
    @P2pTransactionManager
    JdbcTransactionManager orderTransactions(@P2pDataSource DataSource orders) {
        return new JdbcTransactionManager(orders);
    }

    @Bean
    AdmissionPolicy policy() {
        return candidate -> candidate.assurance() == Assurance.IDENTITY
                && !candidate.metadata().containsKey("banned");
    }

    @Bean
    BarrelP2pCustomizer customizer() {
        return builder -> builder.retryAbove(32);
    }

    @Bean
    CacheKeyWriter priceKeys() {
        return CacheKeyWriter.of(Price.class, Price::item);
    }

    @Bean
    P2pTaskObservationConvention taskConvention() {
        return new DefaultP2pTaskObservationConvention() {
            @Override
            public KeyValues getLowCardinalityKeyValues(P2pTaskObservationContext context) {
                boolean retry = context.getOccurrence().attempt() > 1;
                return super.getLowCardinalityKeyValues(context).and("retry", Boolean.toString(retry));
            }
        };
    }

    private static HikariDataSource pool(String name) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1");
        return pool;
    }
}
