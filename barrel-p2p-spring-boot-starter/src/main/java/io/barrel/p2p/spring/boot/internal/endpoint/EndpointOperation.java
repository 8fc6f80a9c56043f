package io.barrel.p2p.spring.boot.internal.endpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.OperationType;

/**
 * An operation of the endpoint.
 *
 * @param path relative to the endpoint's path; its second segment may be a variable, as in {@code trust/{node}}
 * @param name name of the operation over JMX
 * @param parameters names of its parameters, without the variable of its path
 * @param work executes the operation; returns null if it has no result
 */
public record EndpointOperation(
        OperationType type,
        String path,
        String name,
        List<String> parameters,
        Function<OperationCall, @Nullable OperationResponseBody> work) {

    /** The first segment of its path. */
    String section() {
        int end = path.indexOf('/');
        return end < 0 ? path : path.substring(0, end);
    }

    /** The second segment of its path; null if it has none, or if that is a variable. */
    @Nullable
    String fixedSegment() {
        int end = path.indexOf('/');
        return end < 0 || variable() != null ? null : path.substring(end + 1);
    }

    /** The variable of its path; null if it has none. */
    public @Nullable String variable() {
        int start = path.indexOf("/{");
        return start < 0 ? null : path.substring(start + 2, path.length() - 1);
    }

    /** The path's variable and the parameters, in the order in which JMX lists them. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        String variable = variable();
        if (variable != null) {
            arguments.add(variable);
        }
        arguments.addAll(parameters);
        return arguments;
    }
}
