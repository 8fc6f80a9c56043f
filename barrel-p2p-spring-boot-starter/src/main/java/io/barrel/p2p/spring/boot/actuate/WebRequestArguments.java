package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The path, query and JSON body of a request. Spring Boot merges them into one map, in which the query and the body
 * replace variables of the path. Neither can hold an array, so a path that has been replaced is recognized.
 */
final class WebRequestArguments {

    /** The name of the selector in {@link P2pEndpointWebExtension}. */
    private static final String PATH = "path";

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

    /** The parameters of the query and the keys of the body. */
    Map<String, ?> parameters() {
        Map<String, @Nullable Object> parameters = new HashMap<>(arguments);
        parameters.remove(PATH);
        return parameters;
    }

    /** Only the parameter that names an entry. */
    Map<String, ?> nameOnly() {
        Object name = arguments.get(EndpointOperations.NAME);
        return name == null ? Map.of() : Map.of(EndpointOperations.NAME, name);
    }
}
