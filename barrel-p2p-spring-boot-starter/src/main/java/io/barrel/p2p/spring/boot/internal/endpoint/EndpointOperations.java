package io.barrel.p2p.spring.boot.internal.endpoint;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.OperationType;

/**
 * All operations that {@link EndpointContributor}s add to the {@code p2p} endpoint. They run on the caller's thread and may block; an
 * operation that refuses a call throws {@link P2pOperationException}. Results are written as JSON.
 */
public final class EndpointOperations {

    /** Names of the path variables over HTTP, which a parameter may not have. */
    static final Set<String> OF_THE_PATH = Set.of("section", "name");

    private final Map<String, EndpointOperation> operations = new LinkedHashMap<>();
    private final Map<String, Supplier<? extends @Nullable Object>> lines = new LinkedHashMap<>();

    private EndpointOperations() {}

    /** Collects the operations of the given contributors. */
    public static EndpointOperations of(Stream<? extends EndpointContributor> contributors) {
        EndpointOperations all = new EndpointOperations();
        contributors.forEach(contributor -> contributor.contribute(all));
        return all;
    }

    /** Adds a line to the summary; it is left out while its value is null. */
    public void line(String key, Supplier<? extends @Nullable Object> value) {
        if (lines.putIfAbsent(key, value) != null) {
            throw new IllegalArgumentException("The summary of the p2p endpoint has two lines '" + key + "'");
        }
    }

    /** Adds {@code GET /p2p/{name}}, and an operation of the same name over JMX. */
    public void section(String name, Supplier<? extends OperationResponseBody> read) {
        add(new EndpointOperation(OperationType.READ, name, name, List.of(), call -> read.get()));
    }

    /**
     * Adds the entries of a section by name.
     *
     * @param path such as {@code trust/{node}}; over HTTP an entry may have slashes
     * @param name name of the operation over JMX
     */
    public void entries(String path, String name, Function<String, ? extends OperationResponseBody> read) {
        add(new EndpointOperation(OperationType.READ, path, name, List.of(), call -> read.apply(call.entry())));
    }

    /**
     * Adds {@code POST /p2p/{path}}, for callers to whom the endpoint is not read-only.
     *
     * @param path two segments, such as {@code membership/join} or {@code trust/{node}}
     * @param name name of the operation over JMX
     * @param parameters keys of the JSON object that it takes; {@code section} and {@code name} are not allowed
     */
    public void operation(
            String path,
            String name,
            Function<OperationCall, ? extends OperationResponseBody> work,
            String... parameters) {
        add(new EndpointOperation(OperationType.WRITE, path, name, List.of(parameters), work::apply));
    }

    /**
     * Adds {@code DELETE /p2p/{path}}, for callers to whom the endpoint is not read-only.
     *
     * @param path such as {@code trust/{node}}
     * @param name name of the operation over JMX
     */
    public void removal(String path, String name, Consumer<String> work) {
        add(new EndpointOperation(OperationType.DELETE, path, name, List.of(), call -> {
            work.accept(call.entry());
            return null;
        }));
    }

    private void add(EndpointOperation operation) {
        if (operation.parameters().stream().anyMatch(OF_THE_PATH::contains)) {
            throw new IllegalArgumentException("A parameter of " + operation.path()
                    + " has the name of a path variable: " + operation.parameters());
        }
        boolean named =
                operations.values().stream().anyMatch(known -> known.name().equals(operation.name()));
        if (named || operations.putIfAbsent(key(operation.type(), operation.pattern()), operation) != null) {
            throw new IllegalArgumentException(
                    "The p2p endpoint has two operations " + operation.path() + " or " + operation.name());
        }
    }

    private static String key(OperationType type, String pattern) {
        return type + " " + pattern;
    }

    public Collection<EndpointOperation> all() {
        return operations.values();
    }

    /** The lines of the summary whose value is not null. */
    public Map<String, Object> summary() {
        Map<String, Object> summary = new LinkedHashMap<>();
        lines.forEach((key, line) -> {
            Object value = line.get();
            if (value != null) {
                summary.put(key, value);
            }
        });
        return summary;
    }

    public OperationResponseBody section(String name) {
        EndpointOperation section = operations.get(key(OperationType.READ, name));
        if (section == null) {
            throw unknownSection(name);
        }
        return respond(section, new OperationCall(name, Map.of()));
    }

    public OperationResponseBody entry(String section, String name) {
        EndpointOperation entries = operations.get(key(OperationType.READ, section + EndpointOperation.ANY_ENTRY));
        if (entries != null) {
            return respond(entries, new OperationCall(name, Map.of()));
        }
        if (operations.containsKey(key(OperationType.READ, section))) {
            throw P2pOperationException.notFound(
                    "unknown_path", "The section '" + section + "' has no entries by name.");
        }
        throw unknownSection(section);
    }

    private static OperationResponseBody respond(EndpointOperation read, OperationCall call) {
        return Objects.requireNonNull(read.work().apply(call), "what is read");
    }

    private P2pOperationException unknownSection(String name) {
        return P2pOperationException.notFound(
                "unknown_section",
                "There is no section '" + P2pOperationException.sanitize(name) + "': the sections are "
                        + paths(OperationType.READ)
                                .filter(path -> path.indexOf('/') < 0)
                                .sorted()
                                .collect(Collectors.joining(", "))
                        + ".");
    }

    public @Nullable OperationResponseBody operate(String section, String name, Map<String, ?> parameters) {
        EndpointOperation operation = find(OperationType.WRITE, section, name);
        if (operation == null) {
            throw P2pOperationException.notFound(
                    "unknown_operation",
                    "There is no operation '" + P2pOperationException.sanitize(section + "/" + name)
                            + "': the operations are " + list(OperationType.WRITE) + ".");
        }
        return operation.work().apply(new OperationCall(name, parameters));
    }

    public @Nullable OperationResponseBody remove(String section, String name) {
        EndpointOperation removal = find(OperationType.DELETE, section, name);
        if (removal == null) {
            throw P2pOperationException.notFound(
                    "unknown_operation", "Only " + list(OperationType.DELETE) + " can be deleted.");
        }
        return removal.work().apply(new OperationCall(name, Map.of()));
    }

    private @Nullable EndpointOperation find(OperationType type, String section, String name) {
        EndpointOperation exact = operations.get(key(type, section + "/" + name));
        return exact != null ? exact : operations.get(key(type, section + EndpointOperation.ANY_ENTRY));
    }

    private String list(OperationType type) {
        List<String> paths = paths(type).toList();
        int last = paths.size() - 1;
        return last < 1
                ? String.join("", paths)
                : String.join(", ", paths.subList(0, last)) + " and " + paths.get(last);
    }

    private Stream<String> paths(OperationType type) {
        return operations.values().stream()
                .filter(operation -> operation.type() == type)
                .map(EndpointOperation::path);
    }
}
