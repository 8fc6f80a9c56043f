package io.barrel.p2p.spring.boot.example;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

@Component
class RenamedArticles {

    record Renamed(long id) {}

    @TransactionalEventListener(fallbackExecution = true) // also outside a transaction
    @CacheEvict(cacheNames = "articles", key = "#event.id()")
    public void on(Renamed event) {}
}
