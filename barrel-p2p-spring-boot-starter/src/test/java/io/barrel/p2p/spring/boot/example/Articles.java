package io.barrel.p2p.spring.boot.example;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

@Service
class Articles {

    private final ArticleRepository repository;

    Articles(ArticleRepository repository) {
        this.repository = repository;
    }

    @Cacheable("articles")
    public String title(long id) {
        return repository.findTitle(id);
    }

    @CacheEvict(cacheNames = "articles", key = "#id")
    public void rename(long id, String title) {
        repository.updateTitle(id, title);
    }
}
