package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.http.HttpHeaders;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.util.InvalidMimeTypeException;
import org.springframework.util.MimeTypeUtils;

/**
 * Makes Jersey choose the operation of {@link P2pEndpointWebExtension} that Spring MVC chooses. Jersey ignores the
 * quality of a type that an operation produces, so each request accepts only the type that it prefers. Any thread.
 */
final class JerseyAdapter {

    private final List<MediaType> produced;
    private final JerseyFilters filters;

    JerseyAdapter(EndpointMediaTypes types, JerseyFilters filters) {
        this.produced = MediaType.parseMediaTypes(types.getProduced());
        this.filters = filters;
    }

    JerseyFilters filters() {
        return filters;
    }

    /**
     * The chain for a request that has passed {@link RequestRules}.
     *
     * @param hasPage whether the console has the path of the request
     */
    FilterChain before(FilterChain jersey, boolean hasPage) {
        return (passed, response) -> {
            HttpServletRequest request = (HttpServletRequest) passed;
            checkPath(request.getRequestURI());
            RequestWithHeaders adapted = new RequestWithHeaders(request);
            Optional<MediaType> preferred = preferredType(adapted, hasPage);
            if (preferred.isPresent()) {
                adapted.setHeader(HttpHeaders.ACCEPT, preferred.get().toString());
            }
            jersey.doFilter(adapted, response);
        };
    }

    /** On Jersey, Spring Boot decodes the path twice. It would fail, or address another entry. */
    private static void checkPath(String rawPath) {
        if (rawPath.contains("%25")) {
            throw P2pOperationException.badRequest(
                    "ambiguous_path", "On Jersey, a path cannot have '%'. Give such a name as the parameter 'name'.");
        }
    }

    /** The page only if the client prefers it to JSON. Empty if the client accepts neither. */
    private Optional<MediaType> preferredType(HttpServletRequest request, boolean hasPage) {
        List<MediaType> offered = new ArrayList<>(produced);
        if (hasPage) {
            offered.add(MediaType.TEXT_HTML);
        }
        return accepted(request).stream()
                .flatMap(type -> offered.stream().filter(type::includes))
                .findFirst();
    }

    /** The types that the client accepts, in the order of its preference. */
    private static List<MediaType> accepted(HttpServletRequest request) {
        try {
            List<MediaType> types = MediaType.parseMediaTypes(Collections.list(request.getHeaders(HttpHeaders.ACCEPT)));
            MimeTypeUtils.sortBySpecificity(types);
            return types.isEmpty() ? List.of(MediaType.ALL) : types;
        } catch (InvalidMediaTypeException | InvalidMimeTypeException e) {
            // Jersey gets the header as it is, and refuses it.
            return List.of();
        }
    }
}
