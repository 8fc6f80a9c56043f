package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.spring.boot.jdbc.JdbcFence;
import io.barrel.p2p.spring.boot.lock.P2pLock;
import io.barrel.p2p.spring.boot.lock.P2pLocks;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Payments {

    private final JdbcTemplate jdbc;
    private final JdbcFence fence;

    Payments(JdbcTemplate jdbc, JdbcFence fence) {
        this.jdbc = jdbc;
        this.fence = fence;
    }

    @P2pLock(key = "'invoice:' + #id", waitFor = "10s")
    @Transactional
    public void pay(long id, int cents) {
        DistributedLock lock = P2pLocks.current();
        fence.run(lock.fence(), lock.key(), () -> {
            Integer paid = jdbc.queryForObject("select paid from invoice where id = ?", Integer.class, id);
            jdbc.update("update invoice set paid = ? + ? where id = ?", paid, cents, id);
        });
    }
}
