package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.channel.SelectStrategy;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class SpinningSelectStrategyTests {

    private final SpinningSelectStrategy strategy = new SpinningSelectStrategy(BooleanSupplier::getAsBoolean);

    /** Epoll reports a wake-up only once. */
    @Test
    void eventsThatASpinFindsAreHandled() throws Exception {
        assertThat(strategy.calculateStrategy(() -> 2, false)).isEqualTo(2);
        assertThat(strategy.calculateStrategy(() -> 0, false)).isEqualTo(SelectStrategy.SELECT);
    }

    @Test
    void loopDoesNotBlockWhileTasksWait() throws Exception {
        assertThat(strategy.calculateStrategy(() -> 0, true)).isZero();
        EventLoop loop = new DefaultEventLoop();
        try {
            strategy.attach(loop);
            assertThat(loop.submit(() -> {
                                loop.execute(() -> {});
                                return strategy.calculateStrategy(() -> 0, false);
                            })
                            .get())
                    .isZero();
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }
}
