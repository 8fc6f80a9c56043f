package io.barrel.p2p.spring.boot.actuate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.internal.base.text.JsonLine;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.util.InvalidMimeTypeException;
import org.springframework.util.MimeTypeUtils;

/**
 * Makes Jersey choose the operation of {@link P2pEndpointWebExtension} that Spring MVC chooses. Jersey ignores the
 * quality of a type that an operation produces, and passes a request without a content type to any operation. So each
 * request gets headers that leave no choice. Any thread.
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
            // The rules have given a body to each POST, unless a page of another site may have sent it.
            if (request.getMethod().equals("POST") && !(request instanceof JsonRequest)) {
                String type = request.getContentType();
                if (type == null) {
                    // Only the operation that refuses options takes this type.
                    adapted.setHeader(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_OCTET_STREAM_VALUE);
                } else if (RequestRules.jsonType(type) != null) {
                    adapted = new JsonRequest(request, "{}".getBytes(UTF_8));
                } else {
                    refuseType(request, (HttpServletResponse) response);
                    return;
                }
            }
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

    /** Answers a form as Spring MVC does. Without Spring MVC, Spring Boot has no error page that would write this. */
    private static void refuseType(HttpServletRequest request, HttpServletResponse response) throws IOException {
        HttpStatus status = HttpStatus.UNSUPPORTED_MEDIA_TYPE;
        JsonLine error = new JsonLine()
                .put("timestamp", Instant.now().toString())
                .put("status", status.value())
                .put("error", status.getReasonPhrase())
                .put("path", request.getRequestURI());
        response.setStatus(status.value());
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        response.getOutputStream().write(error.toString().getBytes(UTF_8));
    }
}
