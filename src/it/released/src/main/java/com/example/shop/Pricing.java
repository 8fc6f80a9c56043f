package com.example.shop;

import io.barrel.p2p.spring.boot.service.P2pIdempotent;

public interface Pricing {

    @P2pIdempotent
    Price price(String item);
}
