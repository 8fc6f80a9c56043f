package io.barrel.p2p.spring.boot.actuate;

import static org.springframework.boot.actuate.endpoint.annotation.Selector.Match.ALL_REMAINING;

import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.FailureDescriptor;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.util.MimeType;

/**
 * The paths of the {@code p2p} endpoint (docs/reference/endpoint.md). Each operation has the whole path as its only
 * selector: after another selector, Spring MVC and WebFlux disagree on which segments remain. There are two for POST:
 * one takes JSON and is chosen by the request's content type, the other takes neither body nor content type.
 */
@EndpointWebExtension(endpoint = P2pEndpoint.class)
class P2pEndpointWebExtension {

    private final P2pEndpoint endpoint;
    private final EndpointOperations operations;
    private final EndpointAccess access;
    private final OperatorRoles operators;
    private final WriteStamps stamps;
    private final P2pConsole console;
    private final TargetNode target;

    /**
     * Creates an extension for the given operations. The roles decide which access a caller has; the console is the
     * page for browsers.
     */
    P2pEndpointWebExtension(
            P2pEndpoint endpoint,
            EndpointOperations operations,
            EndpointAccess access,
            OperatorRoles operators,
            WriteStamps stamps,
            P2pConsole console,
            TargetNode target) {
        this.endpoint = endpoint;
        this.operations = operations;
        this.access = access;
        this.operators = operators;
        this.stamps = stamps;
        this.console = console;
        this.target = target;
    }

    /** {@code GET /p2p} for clients that prefer HTML. All others, also without a preference, get {@link #summary}. */
    @ReadOperation(produces = "text/html;q=0.5")
    public WebEndpointResponse<Object> page() {
        return console.page();
    }

    /** {@code GET /p2p}: as {@link P2pEndpoint#summary}, but with the access of this caller. */
    @ReadOperation
    public WebEndpointResponse<?> summary(SecurityContext caller, WebRequestArguments query) {
        return respond(query, () -> {
            Map<String, Object> lines = new LinkedHashMap<>(endpoint.summaryFor(operators, caller));
            if (query.target() != null) {
                lines.put(EndpointOperations.ON_NODE, target.name());
            }
            return new WebEndpointResponse<>(OperationResponseBody.of(lines));
        });
    }

    /** {@code GET} of a section or of one of its entries; the files of the console are a section too. */
    @ReadOperation
    public WebEndpointResponse<?> read(
            SecurityContext caller, @Selector(match = ALL_REMAINING) WebRequestArguments path) {
        return respond(path, () -> {
            String rest = path.rest();
            Optional<WebEndpointResponse<Object>> file =
                    rest != null && path.section().equals(P2pConsole.SECTION) ? console.file(rest) : Optional.empty();
            boolean seesData = access.showsDataTo(operators.access(access.granted(), caller));
            return file.isPresent() ? file.get() : call(OperationType.READ, path, seesData);
        });
    }

    /** {@code POST} without a body, if the filter that adds one has missed it. */
    @WriteOperation
    public WebEndpointResponse<?> write(@Selector(match = ALL_REMAINING) WebRequestArguments path) {
        return operate(OperationType.WRITE, path);
    }

    /** {@code POST} with a JSON object. A parameter that is no selector makes Spring Boot accept a body. */
    @WriteOperation
    public WebEndpointResponse<?> writeJson(
            @Selector(match = ALL_REMAINING) WebRequestArguments path, WebRequestArguments body) {
        return operate(OperationType.WRITE, body);
    }

    /** {@code DELETE} of an entry. */
    @DeleteOperation
    public WebEndpointResponse<?> delete(@Selector(match = ALL_REMAINING) WebRequestArguments path) {
        return operate(OperationType.DELETE, path);
    }

    private WebEndpointResponse<?> operate(OperationType type, WebRequestArguments request) {
        return respond(request, () -> {
            stamps.check(request.stamp());
            return call(type, request, true);
        });
    }

    private WebEndpointResponse<?> call(OperationType type, WebRequestArguments request, boolean seesData) {
        OperationResponseBody body =
                operations.call(type, request.section(), request.rest(), request.parameters(), seesData);
        if (body instanceof Download) {
            return new WebEndpointResponse<>(body, MimeType.valueOf(Uploads.JSON_LINES));
        }
        if (body instanceof StoreDescriptor.Import counts && counts.error() != null) {
            return new WebEndpointResponse<>(body, StoreDescriptor.Import.INCOMPLETE);
        }
        return body == null
                ? new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT)
                : new WebEndpointResponse<>(body);
    }

    private WebEndpointResponse<?> respond(WebRequestArguments request, Supplier<WebEndpointResponse<?>> work) {
        try {
            target.check(request.target());
            return work.get();
        } catch (RuntimeException e) {
            P2pOperationException failure = P2pOperationException.of(e);
            FailureDescriptor why = failure.descriptor();
            Object body = failure.status() == TargetNode.MISDIRECTED
                    ? OperationResponseBody.of(
                            Map.of("error", why.error(), "reason", why.reason(), "node", target.name()))
                    : why;
            return new WebEndpointResponse<>(body, failure.status());
        }
    }
}
