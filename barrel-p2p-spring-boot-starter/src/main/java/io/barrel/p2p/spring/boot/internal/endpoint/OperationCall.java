package io.barrel.p2p.spring.boot.internal.endpoint;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The arguments of a call of an operation, over HTTP or JMX. */
public final class OperationCall {

    private final String entry;
    private final Map<String, ?> parameters;
    private final boolean overHttp;

    public OperationCall(String entry, Map<String, ?> parameters) {
        this(entry, parameters, true);
    }

    public OperationCall(String entry, Map<String, ?> parameters, boolean overHttp) {
        this.overHttp = overHttp;
        this.entry = entry;
        this.parameters = parameters;
    }

    /** The value of the path's variable, as in {@code trust/{node}}; the last segment if the path has no variable. */
    public String entry() {
        return entry;
    }

    /** Whether it came over HTTP, where the response can be a download; false over JMX. */
    public boolean isOverHttp() {
        return overHttp;
    }

    /**
     * Refuses parameters other than these, for an operation that would do something else if one were misspelt.
     *
     * @throws P2pOperationException if it has another one
     */
    public void allow(String... known) {
        for (String name : parameters.keySet()) {
            if (!EndpointOperations.OF_THE_PATH.contains(name)
                    && !List.of(known).contains(name)) {
                throw P2pOperationException.badRequest(
                        "malformed_input",
                        "This operation has no parameter '" + P2pOperationException.sanitize(name) + "'.");
            }
        }
    }

    /**
     * The value of a parameter that is true or false; false if it is missing or empty.
     *
     * @throws P2pOperationException if it is something else
     */
    public boolean flag(String parameter) {
        String value = optional(parameter);
        if (value == null || value.isEmpty() || value.equalsIgnoreCase("false")) {
            return false;
        }
        if (value.equalsIgnoreCase("true")) {
            return true;
        }
        throw P2pOperationException.badRequest("malformed_input", "'" + parameter + "' must be true or false.");
    }

    /** The value of a parameter as text; null if it is missing. */
    public @Nullable String optional(String parameter) {
        Object value = parameters.get(parameter);
        return value == null ? null : value.toString();
    }

    /**
     * The value of a parameter as text.
     *
     * @throws P2pOperationException if it is missing or blank
     */
    public String required(String parameter) {
        String value = optional(parameter);
        if (value == null || value.isBlank()) {
            throw P2pOperationException.badRequest(
                    "missing_parameter",
                    "Send a JSON object with '" + parameter + "' and Content-Type: application/json.");
        }
        return value;
    }
}
