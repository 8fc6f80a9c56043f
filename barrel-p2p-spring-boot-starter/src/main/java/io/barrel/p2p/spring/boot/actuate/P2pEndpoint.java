package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.FailureDescriptor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.util.function.SingletonSupplier;

/**
 * The {@code p2p} endpoint. Read-only unless {@code management.endpoint.p2p.access=unrestricted}.
 * {@link EndpointContributor}s add everything except the summary: {@link P2pEndpointWebExtension} finds their
 * operations by path, {@link JmxOperations} lists them by name.
 */
@RegisterReflectionForBinding({NodeDescriptor.class, FailureDescriptor.class})
@Endpoint(id = "p2p", defaultAccess = Access.READ_ONLY)
public class P2pEndpoint {

    /** The id, which by default is also the end of its path. */
    public static final EndpointId ID = EndpointId.of("p2p");

    private final BarrelP2p node;
    private final EndpointOperations operations;
    private final Access access;

    /** Creates the endpoint of a node; {@code access} is what its configuration allows. */
    public P2pEndpoint(BarrelP2p node, EndpointOperations operations, Access access) {
        this.node = node;
        this.operations = operations;
        this.access = access;
    }

    /** Returns the summary of the node; only its state while the node is stopped. */
    @ReadOperation
    public Map<String, Object> summary() {
        return describe(access);
    }

    /** As {@link #summary}, but with the access of one caller. */
    public Map<String, Object> summaryFor(OperatorRoles operators, SecurityContext caller) {
        return describe(operators.access(access, caller));
    }

    private Map<String, Object> describe(Access allowed) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("node", NodeDescriptor.of(node.node()));
        node.failure().ifPresent(failure -> summary.put("failure", NodeFailureDescriptor.of(failure)));
        summary.putAll(operations.summary());
        summary.put("access", NodeDescriptor.lowerCaseName(allowed));
        return OperationResponseBody.of(summary);
    }

    /**
     * The endpoint's HTTP path, or null. Looked up once, at the first request: filters are created before endpoints.
     */
    static Supplier<@Nullable String> path(ObjectProvider<PathMappedEndpoints> paths) {
        SingletonSupplier<Optional<String>> path = SingletonSupplier.of(
                () -> Optional.ofNullable(paths.getIfAvailable()).map(P2pEndpoint::path));
        return () -> path.obtain().orElse(null);
    }

    /**
     * Spring Boot reports the slashes around a path mapping, but serves the endpoint without them. The mapping "/"
     * keeps its slash, or the paths of all other endpoints would count as this one's.
     */
    private static @Nullable String path(PathMappedEndpoints all) {
        String path = all.getPath(ID);
        return path == null || "/".equals(all.getRootPath(ID))
                ? path
                : path.replace("//", "/").replaceFirst("/$", "");
    }
}
