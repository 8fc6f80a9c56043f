package com.example.hotel;

import io.barrel.p2p.spring.boot.cache.CacheKeyWriter;
import io.barrel.p2p.spring.boot.cache.P2pCaches;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
@EnableCaching
public class HotelApplication {

    public record Room(String number, String view) {}

    public static void main(String[] args) {
        SpringApplication.run(HotelApplication.class, args);
    }

    @Bean
    CacheManager cacheManager(P2pCaches caches) {
        return caches.wrap(new ConcurrentMapCacheManager("rates"));
    }

    @Bean
    CacheKeyWriter roomKeys() {
        return CacheKeyWriter.of(Room.class, Room::number);
    }
}
