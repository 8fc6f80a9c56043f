package io.barrel.p2p.spring.boot.actuate;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.MappingMatch;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the endpoint in a servlet container: below the mapping of a servlet, or of Jersey as a filter. No access
 * depends on it: {@link WriteStamps} also guards a request that it misses. Any thread.
 */
final class ServletEndpointPath {

    private final Supplier<@Nullable String> endpoint;
    private final Supplier<List<String>> filterPaths;

    /** The paths of the endpoint and of a request for it, both within Spring MVC or Jersey. */
    record Match(String root, String path) {}

    /** The endpoint's path is null if it is not exposed. Spring MVC has no adapter. */
    ServletEndpointPath(Supplier<@Nullable String> endpoint, @Nullable JerseyAdapter jersey) {
        this.endpoint = endpoint;
        this.filterPaths = jersey == null ? List::of : SingletonSupplier.of(jersey.filters()::paths)::obtain;
    }

    /** Null unless the request is for the endpoint. */
    @Nullable
    Match match(HttpServletRequest request) {
        String root = endpoint.get();
        if (root == null) {
            return null;
        }
        String path = request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
        for (String filterPath : filterPaths.get()) {
            Match match = match(root, filterPath, path);
            if (match != null) {
                return match;
            }
        }
        boolean hasOwnPath =
                request.getPathInfo() != null || request.getHttpServletMapping().getMappingMatch() == MappingMatch.PATH;
        return match(root, hasOwnPath ? request.getServletPath() : "", path);
    }

    private static @Nullable Match match(String root, String mapping, String path) {
        return (path + "/").startsWith(mapping + root + "/") ? new Match(root, path.substring(mapping.length())) : null;
    }
}
