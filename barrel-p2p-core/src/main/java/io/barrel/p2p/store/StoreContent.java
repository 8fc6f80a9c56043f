package io.barrel.p2p.store;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parameter of {@link StoreStatus#opened}, public by accident.
 *
 * @deprecated the node does not use it, and an application has no use for it
 * @hidden
 */
@Deprecated
public record StoreContent(
        Map<String, List<ReplicaEntry>> entries, @Nullable Path damaged) {

    /** No entries. */
    public static final StoreContent NOTHING = new StoreContent(Map.of(), null);
}
