package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.store.SyncStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** Whether the node has the cluster's maps, reminders and jobs. The components are those of {@link SyncStatus}. */
record SyncDescriptor(
        String state,
        double progress,
        long entries,
        long expectedEntries,
        long tombstones,
        @Nullable Instant horizon,
        long bytes,
        long maxBytes,
        long setAside,
        @Nullable String problem)
        implements OperationResponseBody {

    static SyncDescriptor of(SyncStatus status) {
        return new SyncDescriptor(
                status.state().word(),
                status.progress(),
                status.entries(),
                status.expectedEntries(),
                status.tombstones(),
                status.horizon().orElse(null),
                status.bytes(),
                status.maxBytes(),
                status.setAside(),
                status.problem().orElse(null));
    }
}
