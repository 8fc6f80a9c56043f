package io.barrel.p2p.spring.boot.internal.endpoint;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The arguments of a call of an operation, over HTTP or JMX. */
public final class OperationCall {

    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,10}");

    private final String entry;
    private final Map<String, ?> parameters;
    private final boolean overHttp;
    private final boolean seesData;

    public OperationCall(String entry, Map<String, ?> parameters, boolean overHttp, boolean seesData) {
        this.seesData = seesData;
        this.overHttp = overHttp;
        this.entry = entry;
        this.parameters = parameters;
    }

    /** The name of the entry, for an operation such as {@code trust/{node}}. */
    public String entry() {
        return entry;
    }

    /** Whether it came over HTTP, where the response can be a download; false over JMX. */
    public boolean isOverHttp() {
        return overHttp;
    }

    /** Whether the caller may see map keys and reminder names. */
    public boolean seesData() {
        return seesData;
    }

    /**
     * Refuses to search map keys or reminder names for a caller who may not see them: the count would give them away.
     *
     * @param selector the parameter that selects one of them
     * @throws P2pOperationException if such a caller has given it, or {@code search}
     */
    public void checkSearch(String selector) {
        String search = optional("search");
        if (!seesData && (optionalKey(selector) != null || (search != null && !search.isEmpty()))) {
            throw new P2pOperationException(
                    403,
                    "not_permitted",
                    "Only callers who may operate this node can search map keys and reminder names, unless"
                            + " barrel.p2p.map.show-values is true.");
        }
    }

    /**
     * Refuses parameters other than these, for an operation that would do something else if one were misspelt.
     *
     * @throws P2pOperationException if it has another one
     */
    public void allow(String... known) {
        for (String name : parameters.keySet()) {
            if (!List.of(known).contains(name)) {
                throw P2pOperationException.badRequest(
                        "malformed_input",
                        "This operation has no parameter '" + P2pOperationException.sanitize(name)
                                + "'. Correct or remove it.");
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

    /**
     * The value of a parameter that is a number from 0 to {@code max}; {@code otherwise} if it is missing or empty.
     *
     * @throws P2pOperationException if it is something else
     */
    public int number(String parameter, int max, int otherwise) {
        String value = optional(parameter);
        if (value == null || value.isEmpty()) {
            return otherwise;
        }
        if (!DIGITS.matcher(value).matches() || Long.parseLong(value) > max) {
            throw P2pOperationException.badRequest(
                    "malformed_input", "'" + parameter + "' must be a number from 0 to " + max + ".");
        }
        return Integer.parseInt(value);
    }

    /** The value of a parameter as text; null if it is missing. */
    public @Nullable String optional(String parameter) {
        return text(parameters, parameter);
    }

    static @Nullable String text(Map<String, ?> parameters, String parameter) {
        Object value = parameters.get(parameter);
        if (value instanceof List) {
            throw P2pOperationException.badRequest("malformed_input", "'" + parameter + "' is given more than once.");
        }
        return value == null ? null : value.toString();
    }

    /**
     * A key or a name, which may be blank; null if it is missing. Over JMX also if it is empty, which is how consoles
     * omit a parameter.
     */
    public @Nullable String optionalKey(String parameter) {
        String value = optional(parameter);
        return value == null || (value.isEmpty() && !overHttp) ? null : value;
    }

    /**
     * As {@link #optionalKey}.
     *
     * @throws P2pOperationException if it is missing
     */
    public String requiredKey(String parameter) {
        String value = optionalKey(parameter);
        if (value == null) {
            throw missing(parameter);
        }
        return value;
    }

    /**
     * The value of a parameter as text.
     *
     * @throws P2pOperationException if it is missing or blank
     */
    public String required(String parameter) {
        String value = optional(parameter);
        if (value == null || value.isBlank()) {
            throw missing(parameter);
        }
        return value;
    }

    private static P2pOperationException missing(String parameter) {
        return P2pOperationException.badRequest(
                "missing_parameter", "Send a JSON object with '" + parameter + "' and Content-Type: application/json.");
    }
}
