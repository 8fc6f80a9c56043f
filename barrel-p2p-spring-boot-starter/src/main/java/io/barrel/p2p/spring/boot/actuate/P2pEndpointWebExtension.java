package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.util.MimeType;

/**
 * The paths of the {@code p2p} endpoint (docs/reference/endpoint.md). Two operations share the shape {@code POST /p2p/{section}/{name}}:
 * one takes JSON and is chosen by the request's content type, the other takes neither body nor content type.
 */
@EndpointWebExtension(endpoint = P2pEndpoint.class)
class P2pEndpointWebExtension {

    private final NodeSummary summary;
    private final EndpointOperations operations;
    private final OperatorRoles operators;
    private final P2pConsole console;

    /**
     * Creates an extension for the given operations. The roles decide which access the summary shows to a caller; the console is the page
     * for browsers.
     */
    P2pEndpointWebExtension(
            NodeSummary summary, EndpointOperations operations, OperatorRoles operators, P2pConsole console) {
        this.summary = summary;
        this.operations = operations;
        this.operators = operators;
        this.console = console;
    }

    /** {@code GET /p2p} for clients that prefer HTML. All others, also those without a preference, get {@link #summary}. */
    @ReadOperation(produces = "text/html;q=0.5")
    public WebEndpointResponse<Object> page() {
        return console.page();
    }

    /** {@code GET /p2p}: as {@link P2pEndpoint#summary}, but with the access of this caller. */
    @ReadOperation
    public Map<String, Object> summary(SecurityContext caller) {
        return summary.summary(operators, caller);
    }

    /** {@code GET /p2p/{section}}, or {@code GET /p2p/{section}?name=…} for an entry whose name cannot be part of a path. */
    @ReadOperation
    public WebEndpointResponse<OperationResponseBody> section(@Selector String section, @Nullable String name) {
        return respond(() -> name == null ? operations.section(section) : operations.entry(section, name));
    }

    /** {@code GET /p2p/{section}/{name}}, where the name may have slashes; the files of the console are a section too. */
    @ReadOperation
    public WebEndpointResponse<?> entry(
            @Selector String section, @Selector(match = Selector.Match.ALL_REMAINING) String... segments) {
        // WebFlux counts the section among the remaining segments.
        boolean counted = segments.length > 1 && segments[0].equals(section);
        String name = String.join("/", Arrays.asList(segments).subList(counted ? 1 : 0, segments.length));
        Optional<WebEndpointResponse<Object>> file =
                section.equals(P2pConsole.SECTION) ? console.file(name) : Optional.empty();
        return file.isPresent() ? file.get() : respond(() -> operations.entry(section, name));
    }

    /** {@code POST /p2p/{section}/{name}} without a body. */
    @WriteOperation
    public WebEndpointResponse<OperationResponseBody> operate(@Selector String section, @Selector String name) {
        return respond(() -> operations.operate(section, name, Map.of()));
    }

    /** {@code POST /p2p/{section}/{name}} with a JSON object. */
    @WriteOperation
    public WebEndpointResponse<OperationResponseBody> operateWith(
            @Selector String section, @Selector String name, PostedParameters parameters) {
        return respond(() -> operations.operate(section, name, parameters.values()));
    }

    /** {@code DELETE /p2p/{section}/{name}}. */
    @DeleteOperation
    public WebEndpointResponse<OperationResponseBody> delete(@Selector String section, @Selector String name) {
        return respond(() -> operations.remove(section, name));
    }

    private static WebEndpointResponse<OperationResponseBody> respond(Supplier<@Nullable OperationResponseBody> work) {
        try {
            OperationResponseBody body = work.get();
            if (body instanceof Download) {
                return new WebEndpointResponse<>(body, MimeType.valueOf(Uploads.JSON_LINES));
            }
            return body == null
                    ? new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT)
                    : new WebEndpointResponse<>(body);
        } catch (RuntimeException e) {
            P2pOperationException failure = P2pOperationException.of(e);
            return new WebEndpointResponse<>(failure.descriptor(), failure.status());
        }
    }
}
