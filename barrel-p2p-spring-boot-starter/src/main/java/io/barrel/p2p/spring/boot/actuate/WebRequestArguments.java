package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The path, query and JSON body of a request. Spring Boot merges them into one map. In its older releases, such as
 * 4.1.2, the query and the body replace variables of the path. Neither can hold an array, so that is recognized.
 */
final class WebRequestArguments {

    /** The name of the selector in {@link P2pEndpointWebExtension}. */
    private static final String PATH = "path";

    /** The parameters that are not meant for an operation. The last two are Spring Security's. */
    private static final Set<String> NO_OPTIONS =
            Set.of(PATH, EndpointOperations.ON_NODE, WriteStamps.PARAMETER, "_csrf", "access_token");

    private final Map<String, @Nullable Object> arguments;

    WebRequestArguments(Map<String, @Nullable Object> arguments) {
        this.arguments = arguments;
    }

    /** The first segment of the path; empty if it has none. */
    String section() {
        List<String> segments = segments();
        return segments.isEmpty() ? "" : segments.get(0);
    }

    /** The path after the section; null if it ends there. */
    @Nullable
    String rest() {
        List<String> segments = segments();
        return segments.size() < 2 ? null : String.join("/", segments.subList(1, segments.size()));
    }

    private List<String> segments() {
        if (arguments.get(PATH) instanceof String[] segments) {
            return List.of(segments);
        }
        throw P2pOperationException.badRequest("malformed_input", "The endpoint has no parameter '" + PATH + "'.");
    }

    /** The node that the request names; null if it names none. */
    @Nullable
    Object target() {
        return arguments.get(EndpointOperations.ON_NODE);
    }

    /** The key of the request's stamp; null if it has none. */
    @Nullable
    Object stamp() {
        return arguments.get(WriteStamps.PARAMETER);
    }

    /** The parameters of the query and the keys of the body, as far as they are meant for the operation. */
    Map<String, ?> parameters() {
        Map<String, @Nullable Object> parameters = new HashMap<>(arguments);
        parameters.keySet().removeAll(NO_OPTIONS);
        return parameters;
    }
}
