package io.barrel.p2p.spring.boot.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.returnsFirstArg;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.RETURNS_DEFAULTS;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.internal.client.lock.LockPort;
import io.barrel.p2p.internal.client.lock.LockServices;
import io.barrel.p2p.internal.client.lock.Locks;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A starting node refuses best-effort locks until it has probed the older nodes that the database lists. */
class DeferredLockTests {

    @Test
    void refusedRequestEndsSoThatNoShutdownWaitsForIt() {
        LockPort node = mock(call -> call.getMethod().getName().equals("state")
                ? mock(call.<Class<?>>getArgument(1), RETURNS_DEEP_STUBS)
                : RETURNS_DEFAULTS.answer(call));
        given(node.awaitable(any())).willAnswer(returnsFirstArg());
        given(node.defersWork()).willReturn(true);
        Locks locks = new Locks(() -> Optional.of(node), mock(LockServices.class, RETURNS_DEEP_STUBS));
        locks.onStarted();

        Lease request = locks.acquire("digest", Duration.ofMinutes(1), Duration.ZERO, null);

        assertThat(request.granted()).isCompletedWithValue(Lease.Result.REFUSED);
        assertThat(request.ended().toCompletableFuture()).isDone();
    }
}
