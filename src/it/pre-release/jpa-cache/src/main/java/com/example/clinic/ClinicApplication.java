package com.example.clinic;

import javax.cache.configuration.MutableConfiguration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
@EnableCaching
public class ClinicApplication {

    public static void main(String[] args) {
        SpringApplication.run(ClinicApplication.class, args);
    }

    /** Never called: without a provider of JCache, Spring Boot uses Caffeine. */
    @Bean
    JCacheManagerCustomizer vetsCache() {
        return manager -> manager.createCache("vets", new MutableConfiguration<>());
    }
}
