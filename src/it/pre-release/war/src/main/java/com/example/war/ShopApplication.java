package com.example.war;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.annotation.EnableTransactionManagement;

@SpringBootApplication
@EnableTransactionManagement
public class ShopApplication extends SpringBootServletInitializer {

    /** Fails the start when the node already runs. */
    @Bean
    @ConditionalOnBooleanProperty("shop.broken")
    ApplicationRunner broken() {
        return arguments -> {
            throw new IllegalStateException("The shop is broken");
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBooleanProperty(name = "barrel.p2p.enabled", matchIfMissing = true)
    @EnableCaching
    static class Caching {}
}
