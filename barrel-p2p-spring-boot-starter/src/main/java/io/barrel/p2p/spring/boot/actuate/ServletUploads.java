package io.barrel.p2p.spring.boot.actuate;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;

/** The filter of {@link Uploads} for servlet containers. It comes before {@link BodyLimit}, which therefore sees a small body. */
final class ServletUploads implements Filter, Ordered {

    private final Supplier<@Nullable String> endpoint;
    private final Uploads uploads;

    /**
     * Creates a filter for one path.
     *
     * @param endpoint the path of the endpoint, such as {@code /actuator/p2p}; null if it has none
     */
    ServletUploads(Supplier<@Nullable String> endpoint, Uploads uploads) {
        this.endpoint = endpoint;
        this.uploads = uploads;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE - 1;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request instanceof HttpServletRequest posted
                && posted.getMethod().equals("POST")
                && Uploads.isUpload(endpoint.get(), BodyLimit.path(posted), posted.getContentType())) {
            String key = uploads.begin(posted::getInputStream);
            try {
                chain.doFilter(new JsonRequest(posted, Uploads.json(key)), response);
            } finally {
                uploads.end(key);
            }
        } else {
            chain.doFilter(request, response);
        }
    }

    /** A request with another body, which is JSON. */
    private static final class JsonRequest extends BodyLimit.ReadRequest {

        private static final String TYPE = "application/json";

        private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        private final int length;

        JsonRequest(HttpServletRequest request, byte[] json) {
            super(request, json);
            this.length = json.length;
            headers.put("Content-Type", TYPE);
            headers.put("Content-Length", Integer.toString(length));
        }

        @Override
        public String getContentType() {
            return TYPE;
        }

        @Override
        public String getCharacterEncoding() {
            return "UTF-8";
        }

        @Override
        public int getContentLength() {
            return length;
        }

        @Override
        public long getContentLengthLong() {
            return length;
        }

        @Override
        public @Nullable String getHeader(String name) {
            return headers.containsKey(name) ? headers.get(name) : super.getHeader(name);
        }

        @Override
        public Enumeration<String> getHeaders(String name) {
            String value = headers.get(name);
            return value == null ? super.getHeaders(name) : Collections.enumeration(List.of(value));
        }
    }
}
