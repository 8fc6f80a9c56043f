package io.barrel.p2p.spring.boot.example;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Stands in for the database of {@link Articles}. */
class ArticleRepository {

    private final Map<Long, String> titles = new ConcurrentHashMap<>();

    String findTitle(long id) {
        return titles.getOrDefault(id, "unknown");
    }

    void updateTitle(long id, String title) {
        titles.put(id, title);
    }
}
