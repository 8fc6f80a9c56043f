package io.barrel.p2p.spring.boot.actuate;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a request to the {@code p2p} endpoint whose body is larger than any operation needs, before it is in memory. WebFlux has a limit of its
 * own.
 */
final class BodyLimit implements Filter {

    /** A map takes values of 64,000 bytes, which JSON may write with six characters for each. */
    static final int MAX_BYTES = 1 << 20;

    private static final String REFUSAL =
            "{\"error\":\"too_large\",\"reason\":\"The body has more than 1 MiB. Only an import accepts more, with"
                    + " Content-Type: application/x-ndjson.\"}";

    private final Supplier<@Nullable String> endpoint;

    /**
     * Creates a filter for one path.
     *
     * @param endpoint the path of the endpoint, such as {@code /actuator/p2p}; null if it has none
     */
    BodyLimit(Supplier<@Nullable String> endpoint) {
        this.endpoint = endpoint;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (!(request instanceof HttpServletRequest posted) || !appliesTo(posted)) {
            chain.doFilter(request, response);
        } else if (posted.getContentLengthLong() >= 0) {
            if (posted.getContentLengthLong() > MAX_BYTES) {
                refuse(response);
            } else {
                chain.doFilter(request, response);
            }
        } else {
            byte[] body = posted.getInputStream().readNBytes(MAX_BYTES + 1);
            if (body.length > MAX_BYTES) {
                refuse(response);
            } else {
                chain.doFilter(new ReadRequest(posted, body), response);
            }
        }
    }

    private boolean appliesTo(HttpServletRequest request) {
        if (!request.getMethod().equals("POST")) {
            return false;
        }
        String path = endpoint.get();
        return path != null && path(request).startsWith(path + "/");
    }

    /** The path of a request within Spring MVC, which has a path of its own or serves all paths. */
    static String path(HttpServletRequest request) {
        String info = request.getPathInfo();
        return info == null ? request.getServletPath() : info;
    }

    private static void refuse(ServletResponse response) throws IOException {
        ((HttpServletResponse) response).setStatus(413);
        response.setContentType("application/json");
        response.getOutputStream().print(REFUSAL);
    }

    /** A request whose body is buffered in memory. */
    static class ReadRequest extends HttpServletRequestWrapper {

        private final ServletInputStream body;

        ReadRequest(HttpServletRequest request, byte[] body) {
            super(request);
            this.body = new ReadBody(body);
        }

        @Override
        public ServletInputStream getInputStream() {
            return body;
        }
    }

    private static final class ReadBody extends ServletInputStream {

        private final ByteArrayInputStream bytes;

        ReadBody(byte[] body) {
            this.bytes = new ByteArrayInputStream(body);
        }

        @Override
        public boolean isFinished() {
            return bytes.available() == 0;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
            throw new IllegalStateException("The body was read already, and is not read asynchronously");
        }

        @Override
        public int read() {
            return bytes.read();
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            return bytes.read(into, offset, length);
        }
    }
}
