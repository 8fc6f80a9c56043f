package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.client.keyed.BucketsClient;
import io.barrel.p2p.internal.client.keyed.SeatsStatus;
import io.barrel.p2p.internal.state.keyed.KeyedLocks;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationCall;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** Shows the locks by key and the buckets of this node, and who owns the keys. */
@RegisterReflectionForBinding({KeyedContributor.KeyLocksDescriptor.class, BucketsClient.Status.class, SeatsStatus.class
})
final class KeyedContributor implements EndpointContributor {

    /** @param locks empty unless {@code keysShown} */
    record KeyLocksDescriptor(List<Request> locks, int total, int held, boolean keysShown)
            implements OperationResponseBody {}

    /** @param token as text, because JavaScript would round it */
    record Request(String key, String state, @Nullable String token, long ageMillis) {

        static Request of(KeyedLocks.Status status) {
            return status.token() == 0
                    ? new Request(status.key(), "waiting", null, status.ageMillis())
                    : new Request(
                            status.key(),
                            status.lost() ? "lost" : "held",
                            Long.toString(status.token()),
                            status.ageMillis());
        }
    }

    private final BarrelP2p node;

    KeyedContributor(BarrelP2p node) {
        this.node = node;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.line("keyLocks", () -> node.locksClient().seats().orElse(null));
        endpoint.line("rateLimits", () -> node.buckets().status().orElse(null));
        endpoint.sectionByCaller("keyLocks", this::requests);
    }

    private KeyLocksDescriptor requests(OperationCall call) {
        List<KeyedLocks.Status> all = NodeCalls.await(node.locksClient().status());
        Paging paging = Paging.of(call);
        return new KeyLocksDescriptor(
                paging.select(
                                all.stream().filter(status -> call.seesData() && paging.matches(status.key())),
                                Comparator.comparingLong(KeyedLocks.Status::ageMillis)
                                        .reversed()
                                        .thenComparing(KeyedLocks.Status::key),
                                Request::of)
                        .rows(),
                all.size(),
                (int) all.stream().filter(status -> status.token() != 0).count(),
                call.seesData());
    }
}
