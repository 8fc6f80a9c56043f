package io.barrel.p2p.spring.boot.actuate;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.MappingMatch;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.util.UriUtils;
import org.springframework.web.util.UrlPathHelper;

/** Finds the endpoint in a servlet container: below the mapping of a servlet, or of Jersey as a filter. Any thread. */
final class ServletEndpointPath {

    private final Supplier<@Nullable String> endpoint;
    private final Supplier<Collection<String>> allEndpoints;
    private final Supplier<List<String>> filterPaths;
    private final boolean onJersey;

    /** The paths of the endpoint and of a request for it, both within Spring MVC or Jersey. */
    record Match(String root, String path) {}

    /** The endpoint's path is null if it is not exposed. Spring MVC has no adapter. */
    ServletEndpointPath(
            Supplier<@Nullable String> endpoint,
            Supplier<Collection<String>> allEndpoints,
            @Nullable JerseyAdapter jersey) {
        this.endpoint = endpoint;
        this.allEndpoints = allEndpoints;
        this.filterPaths = jersey == null ? List::of : SingletonSupplier.of(jersey.filters()::paths)::obtain;
        this.onJersey = jersey != null;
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
            Match match = isWithin(filterPath, path) ? match(root, filterPath, path, request) : null;
            if (match != null) {
                return match;
            }
        }
        boolean hasOwnPath =
                request.getPathInfo() != null || request.getHttpServletMapping().getMappingMatch() == MappingMatch.PATH;
        return match(root, hasOwnPath ? request.getServletPath() : "", path, request);
    }

    /** The container decodes and normalizes the path; Spring MVC and Jersey match it with its dot segments. */
    private @Nullable Match match(String root, String mapping, String path, HttpServletRequest request) {
        String within = path.substring(mapping.length());
        String sent = sentWithin(mapping, request);
        if (onJersey && root.endsWith("/") && RequestRules.isWrite(request.getMethod())) {
            // With the path mapping "/", the endpoint has what the others leave of the base path.
            String base = root.substring(0, root.length() - 1);
            return isWithin(base, sent) && !isOfAnotherEndpoint(root, sent) ? new Match(base, within) : null;
        }
        return isWithin(root, within) || isWithin(root, sent) ? new Match(root, within) : null;
    }

    private boolean isOfAnotherEndpoint(String root, String path) {
        return allEndpoints.get().stream()
                .anyMatch(other -> !other.equals(root) && isWithin(other.replace("//", "/"), path));
    }

    /** The path as it was sent. Jersey cuts off as many characters as its base has, whichever they are. */
    private static String sentWithin(String mapping, HttpServletRequest request) {
        String sent = request.getRequestURI();
        int base = (request.getContextPath() + UriUtils.encodePath(mapping, UTF_8) + "/").length();
        return UrlPathHelper.defaultInstance.removeSemicolonContent(
                "/" + sent.substring(Math.min(base, sent.length())));
    }

    private static boolean isWithin(String parent, String path) {
        return (path + "/").startsWith(parent + "/");
    }
}
