package com.example.war;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@Transactional
class Prices {

    @Cacheable("prices")
    public int of(String article) {
        return article.length();
    }

    @CacheEvict("prices")
    public void change(String article) {}
}
