package io.barrel.p2p.spring.boot.actuate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.internal.base.text.JsonLine;
import io.barrel.p2p.spring.boot.internal.endpoint.FailureDescriptor;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.http.HttpHeaders;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/**
 * What the filters of the {@code p2p} endpoint check: requests that Spring would misread, or refuse without a reason.
 * A refusal is a {@link P2pOperationException}. Any thread.
 */
final class RequestRules {

    /** A map takes values of 64,000 bytes, which JSON may write with six characters for each. */
    static final int MAX_BYTES = 1 << 20;

    private static final String IMPORTS = " The lines of an import need Content-Type: " + Uploads.JSON_LINES + ".";

    private final TargetNode node;
    private final Access access;

    RequestRules(TargetNode node, Access access) {
        this.node = node;
        this.access = access;
    }

    static boolean isWrite(String method) {
        return method.equals("POST") || method.equals("DELETE");
    }

    /** Where the endpoint's path with a trailing slash leads. Relative, because a proxy may have changed the path. */
    static String redirect(String rawPath, @Nullable String query) {
        int end = rawPath.length() - 1;
        return ".." + rawPath.substring(rawPath.lastIndexOf('/', end - 1), end) + (query == null ? "" : "?" + query);
    }

    /** Whether to close the connection, so that a balancer of connections chooses a node again. */
    boolean isMisdirected(@Nullable String target) {
        return node.isOther(target);
    }

    /** Checks a request below the endpoint. Spring drops empty segments of its path, and what follows a semicolon. */
    void check(String method, String rawPath, @Nullable String target) {
        if (rawPath.contains("//") || rawPath.indexOf(';') >= 0 || rawPath.endsWith("/")) {
            throw P2pOperationException.badRequest(
                    "ambiguous_path",
                    "A path cannot have '//' or ';', or end with '/'. Give such a name as the parameter 'name'.");
        }
        if (isWrite(method) && access != Access.UNRESTRICTED) {
            node.check(target);
            throw new P2pOperationException(
                    405,
                    "read_only",
                    "The endpoint is read-only. Set management.endpoint.p2p.access=unrestricted, which"
                            + " management.endpoints.access.max-permitted must allow, and name the operators in"
                            + " management.endpoint.p2p.roles.");
        }
    }

    static P2pOperationException tooLarge() {
        return new P2pOperationException(413, "too_large", "The body has more than 1 MiB." + IMPORTS);
    }

    /** The JSON object of a POST in UTF-8; an empty one if the request has no body. */
    static byte[] json(
            byte[] body, Function<String, @Nullable String> headers, Function<String, @Nullable String> query) {
        // A servlet container may have consumed a form.
        String length = headers.apply(HttpHeaders.CONTENT_LENGTH);
        if (body.length == 0 && (length == null || length.equals("0"))) {
            return "{}".getBytes(UTF_8);
        }
        if (body.length > 1 && body[0] == 0x1f && body[1] == (byte) 0x8b) {
            throw unsupported("The body is compressed with gzip. Decompress it first.");
        }
        Charset charset = charset(headers.apply(HttpHeaders.CONTENT_TYPE));
        try {
            String text = charset.newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString()
                    .replaceFirst("^\\uFEFF", "");
            checkConflicts(text.equals("null") ? Map.of() : JsonLine.scalars(text), query);
            return text.getBytes(UTF_8);
        } catch (CharacterCodingException e) {
            throw P2pOperationException.badRequest(
                    "malformed_input", "The body is not " + charset + ". Send it uncompressed, as UTF-8.");
        } catch (IllegalArgumentException e) {
            throw P2pOperationException.badRequest(
                    "malformed_input", "The body must be one JSON object. " + e.getMessage() + "." + IMPORTS);
        }
    }

    /** Spring Boot would let the query win. */
    private static void checkConflicts(Map<String, Object> body, Function<String, @Nullable String> query) {
        body.forEach((name, value) -> {
            String other = query.apply(name);
            if (other != null && !other.equals(value.toString())) {
                throw P2pOperationException.badRequest(
                        "malformed_input",
                        "The URL and the body differ in '" + P2pOperationException.sanitize(name) + "'. Give it once.");
            }
        });
    }

    private static Charset charset(@Nullable String contentType) {
        String given = Objects.requireNonNullElse(contentType, "");
        MediaType type = jsonType(given);
        if (type == null) {
            throw unsupported("The content type is '" + P2pOperationException.sanitize(given)
                    + "'. Send a JSON object with Content-Type: application/json.");
        }
        return Objects.requireNonNullElse(type.getCharset(), UTF_8);
    }

    /** Parses a content type; null if it is malformed or not a type of JSON. */
    static @Nullable MediaType jsonType(String contentType) {
        try {
            MediaType type = MediaType.parseMediaType(contentType);
            boolean json =
                    type.equalsTypeAndSubtype(MediaType.APPLICATION_JSON) || "json".equals(type.getSubtypeSuffix());
            return json ? type : null;
        } catch (InvalidMediaTypeException e) {
            return null;
        }
    }

    private static P2pOperationException unsupported(String reason) {
        return new P2pOperationException(415, "unsupported_type", reason + IMPORTS);
    }

    /** The body of a refusal. */
    static byte[] body(P2pOperationException refusal) {
        FailureDescriptor why = refusal.descriptor();
        return new JsonLine()
                .put("error", why.error())
                .put("reason", why.reason())
                .toString()
                .getBytes(UTF_8);
    }
}
