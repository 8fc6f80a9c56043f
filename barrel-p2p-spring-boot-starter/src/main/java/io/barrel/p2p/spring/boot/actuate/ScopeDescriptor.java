package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The scope of this node's names.
 *
 * @param name the scope; null if names are cluster-wide
 * @param conflicts the names that another application uses too
 */
record ScopeDescriptor(
        @Nullable String application, @Nullable String name, List<Conflict> conflicts)
        implements OperationResponseBody {

    record Conflict(String kind, String name, String application) {}

    static ScopeDescriptor of(BarrelP2p node) {
        return new ScopeDescriptor(
                node.scope().application().orElse(null),
                node.scope().name().orElse(null),
                node.nameConflicts().stream()
                        .map(conflict -> new Conflict(conflict.kind().word(), conflict.name(), conflict.application()))
                        .toList());
    }
}
