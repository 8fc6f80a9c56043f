package com.example;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.spring.boot.jdbc.JdbcFence;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Till {

    private final Sales sales;
    private final JdbcFence fence;

    Till(Sales sales, JdbcFence fence) {
        this.sales = sales;
        this.fence = fence;
    }

    /** Sells one thing before the fence is written and one after it. */
    @Transactional
    public void sell(Fence holder, String first, String second) {
        sales.save(new Sale(first));
        fence.run(holder, "sales", () -> sales.save(new Sale(second)));
    }
}
