package io.barrel.p2p.spring.unscanned;

import io.barrel.p2p.spring.boot.listener.P2pListener;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Outside the packages of the starter, which does not report its own beans. */
public class Workers {

    @Bean
    Future<String> byInterface() {
        return new Worker();
    }

    @Bean
    Worker byClass() {
        return new Worker();
    }

    @Bean
    @Lazy(false)
    Future<String> eager() {
        return new Worker();
    }

    static class Worker extends CompletableFuture<String> {

        @P2pListener("work")
        void on(String work) {
            complete(work);
        }
    }
}
