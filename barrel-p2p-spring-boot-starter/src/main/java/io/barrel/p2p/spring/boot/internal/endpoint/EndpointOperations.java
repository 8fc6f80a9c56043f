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
 * All operations that {@link EndpointContributor}s add to the {@code p2p} endpoint. They run on the caller's thread and
 * may block; an operation that refuses a call throws {@link P2pOperationException}. Results are written as JSON.
 */
public final class EndpointOperations {

    /** The parameter that names an entry over HTTP, in place of the path. */
    public static final String NAME = "name";

    /** The parameter that names the node for which a request over HTTP is meant. */
    public static final String ON_NODE = "onNode";

    /** Parameters that no operation may have: they address it. */
    private static final Set<String> RESERVED = Set.of("path", NAME, ON_NODE);

    /** What selects an operation over HTTP. */
    private record Route(
            OperationType type, String section, @Nullable String fixedSegment, boolean ofEntry) {}

    private final Map<Route, EndpointOperation> routes = new LinkedHashMap<>();
    private final Map<String, EndpointOperation> byName = new LinkedHashMap<>();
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

    /** As {@link #section}, for one that depends on the caller. */
    public void sectionByCaller(String name, Function<OperationCall, ? extends OperationResponseBody> read) {
        add(new EndpointOperation(OperationType.READ, name, name, List.of(), read::apply));
    }

    /** As {@link #section}, for a list that has search and pages over HTTP. */
    public void pagedSection(String name, Function<Paging, ? extends OperationResponseBody> read) {
        add(new EndpointOperation(OperationType.READ, name, name, List.of(), call -> read.apply(Paging.of(call))));
    }

    /**
     * Adds the entries of a section by name.
     *
     * @param path such as {@code trust/{node}}
     * @param name name of the operation over JMX
     */
    public void entries(String path, String name, Function<String, ? extends OperationResponseBody> read) {
        add(new EndpointOperation(OperationType.READ, path, name, List.of(), call -> read.apply(call.entry())));
    }

    /**
     * As {@link #entries}, for entries that hold a list with search and pages.
     *
     * @param name name of the operation over JMX that takes no parameters
     * @param searchName name of the one that takes the filters and the parameters of {@link Paging}
     */
    public void pagedEntries(
            String path,
            String name,
            String searchName,
            Function<OperationCall, ? extends OperationResponseBody> read,
            String... filters) {
        add(new EndpointOperation(OperationType.READ, path, name, List.of(), read::apply));
        List<String> parameters =
                Stream.concat(Stream.of(filters), Paging.PARAMETERS.stream()).toList();
        addByName(new EndpointOperation(OperationType.READ, path, searchName, parameters, read::apply));
    }

    /**
     * Adds {@code POST /p2p/{path}}, for callers to whom the endpoint is not read-only.
     *
     * @param path two segments, such as {@code membership/join} or {@code trust/{node}}
     * @param name name of the operation over JMX
     * @param parameters keys of the JSON object that it takes; not {@code path}, {@code name} or {@code onNode}
     */
    public void operation(
            String path,
            String name,
            Function<OperationCall, ? extends OperationResponseBody> work,
            String... parameters) {
        add(new EndpointOperation(OperationType.WRITE, path, name, List.of(parameters), work::apply));
    }

    /** Offers an operation over JMX under a second name with more parameters: a released signature cannot change. */
    public void jmxVariant(String original, String name, String... parameters) {
        EndpointOperation operation = Objects.requireNonNull(byName.get(original), original);
        addByName(
                new EndpointOperation(operation.type(), operation.path(), name, List.of(parameters), operation.work()));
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
        addByName(operation);
        Route route = new Route(
                operation.type(), operation.section(), operation.fixedSegment(), operation.variable() != null);
        if (routes.putIfAbsent(route, operation) != null) {
            throw duplicate(operation);
        }
    }

    private void addByName(EndpointOperation operation) {
        if (operation.parameters().stream().anyMatch(RESERVED::contains)) {
            throw new IllegalArgumentException("A parameter of " + operation.path()
                    + " has the name of a path variable: " + operation.parameters());
        }
        if (byName.putIfAbsent(operation.name(), operation) != null) {
            throw duplicate(operation);
        }
    }

    private static IllegalArgumentException duplicate(EndpointOperation operation) {
        return new IllegalArgumentException(
                "The p2p endpoint has two operations " + operation.path() + " or " + operation.name());
    }

    public Collection<EndpointOperation> all() {
        return byName.values();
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

    /**
     * Calls the operation that a request over HTTP addresses. {@value #NAME} addresses only entries, never an operation
     * such as {@code store/export}.
     *
     * @param rest the path after the section; null if it ends there
     * @param seesData whether the caller may see map keys and reminder names
     * @return null if the operation has no result
     */
    public @Nullable OperationResponseBody call(
            OperationType type, String section, @Nullable String rest, Map<String, ?> parameters, boolean seesData) {
        String name = OperationCall.text(parameters, NAME);
        if (rest != null && name != null && !name.equals(rest)) {
            throw P2pOperationException.badRequest(
                    "ambiguous_path", "The path and the parameter '" + NAME + "' name different entries.");
        }
        String entry = rest != null ? rest : name;
        EndpointOperation fixed = rest == null ? null : routes.get(new Route(type, section, rest, false));
        EndpointOperation operation = fixed != null ? fixed : routes.get(new Route(type, section, null, entry != null));
        if (operation == null) {
            throw unknown(type, section, entry);
        }
        return operation
                .work()
                .apply(new OperationCall(Objects.requireNonNullElse(entry, ""), parameters, true, seesData));
    }

    private P2pOperationException unknown(OperationType type, String section, @Nullable String entry) {
        return switch (type) {
            case READ ->
                routes.containsKey(new Route(type, section, null, false))
                        ? P2pOperationException.notFound(
                                "unknown_path", "The section '" + section + "' has no entries by name.")
                        : unknownSection(section);
            case WRITE ->
                P2pOperationException.notFound(
                        "unknown_operation",
                        "There is no operation '"
                                + P2pOperationException.sanitize(entry == null ? section : section + "/" + entry)
                                + "': the operations are " + list(type) + ".");
            case DELETE ->
                P2pOperationException.notFound("unknown_operation", "Only " + list(type) + " can be deleted.");
        };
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

    private String list(OperationType type) {
        List<String> paths = paths(type).toList();
        int last = paths.size() - 1;
        return last < 1
                ? String.join("", paths)
                : String.join(", ", paths.subList(0, last)) + " and " + paths.get(last);
    }

    private Stream<String> paths(OperationType type) {
        return routes.values().stream()
                .filter(operation -> operation.type() == type)
                .map(EndpointOperation::path);
    }
}
