package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuardedListenerTests {

    @Test
    void outOfMemoryReachesTheNodeAndNotTheCodecs() {
        OutOfMemoryError error = new OutOfMemoryError("of the test");
        TransportListener failing = (TransportListener) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {TransportListener.class}, (proxy, method, arguments) -> {
                    throw error;
                });
        List<Throwable> reported = new ArrayList<>();

        new GuardedListener(failing, reported::add)
                .dialFailed(
                        new DialRequest(new PeerAddress("127.0.0.1", 9), NodeId.of("b@test"), 0, false, 1_000),
                        new DialFailure(DialFailure.Kind.REFUSED, null, "of the test"));

        assertThat(reported).containsExactly(error);
    }
}
