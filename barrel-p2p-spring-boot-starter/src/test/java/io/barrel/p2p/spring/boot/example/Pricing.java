package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.spring.boot.service.P2pIdempotent;
import java.util.List;
import java.util.concurrent.CompletableFuture;

interface Pricing {

    @P2pIdempotent
    Price price(String item);

    CompletableFuture<List<Price>> prices(List<String> items);

    void change(Price price);

    record Price(String item, int cents) {}
}
