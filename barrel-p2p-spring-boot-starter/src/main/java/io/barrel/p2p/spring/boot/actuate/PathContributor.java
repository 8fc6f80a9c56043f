package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.await;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.knownNode;

import io.barrel.p2p.path.Paths;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.time.Duration;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Adds the paths to linked nodes to the endpoint. */
@RegisterReflectionForBinding(PathsDescriptor.class)
final class PathContributor implements EndpointContributor {

    /** Several times what a link needs to migrate. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Paths paths;

    PathContributor(Paths paths) {
        this.paths = paths;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.section("paths", () -> PathsDescriptor.of(await(paths.all())));
        endpoint.entries("paths/{node}", "path", this::path);
        endpoint.operation("paths/{node}", "migrate", call -> migrate(call.entry()));
    }

    private PathsDescriptor.Path migrate(String name) {
        return PathsDescriptor.Path.of(await(paths.migrate(knownNode(name), TIMEOUT)));
    }

    private PathsDescriptor.Path path(String name) {
        return await(paths.to(knownNode(name)))
                .map(PathsDescriptor.Path::of)
                .orElseThrow(() -> P2pOperationException.notFound(
                        "unknown_node", "This node has no link to '" + P2pOperationException.sanitize(name) + "'."));
    }
}
