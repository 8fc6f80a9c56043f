package com.example.bank;

import jakarta.persistence.EntityManager;
import java.security.Principal;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@Transactional
class Accounts {

    private final EntityManager entities;

    Accounts(EntityManager entities) {
        this.entities = entities;
    }

    @GetMapping("/me")
    String me(Principal user) {
        return user.getName();
    }

    @GetMapping("/balance")
    int balance(long id) {
        return entities.find(Account.class, id).balance;
    }

    @PostMapping("/pay")
    void pay(long id, int amount) {
        entities.find(Account.class, id).balance -= amount;
    }

    @GetMapping("/owner")
    @Cacheable("owners")
    String owner(long id) {
        return entities.find(Account.class, id).owner;
    }

    @PostMapping("/rename")
    @CacheEvict(cacheNames = "owners", key = "#id")
    void rename(long id, String owner) {
        entities.find(Account.class, id).owner = owner;
    }
}
