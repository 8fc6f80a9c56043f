package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.internal.base.text.JsonLine;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.InputStreamSource;

/**
 * The bodies of imports that are in progress. Spring Boot gives an operation only a JSON object, which it has read
 * whole. So a filter leaves JSON Lines unread here, and passes on an object with a key for them. The operation reads
 * them as a stream, after access has been checked as for any other. Any thread may call it; the bodies are in a
 * concurrent map.
 */
final class Uploads {

    /** The parameter that has the key. */
    public static final String PARAMETER = "upload";

    /** The path of the operation that takes uploads, below that of the endpoint. */
    public static final String PATH = "store/import";

    static final String JSON_LINES = "application/x-ndjson";

    /** JSON Lines has no registered type. An HTML form can send none of these. */
    private static final Pattern TYPES =
            Pattern.compile("application/(x-)?(ndjson|jsonl|jsonlines|json-lines)\\s*(;.*)?");

    private final Map<String, InputStreamSource> bodies = new ConcurrentHashMap<>();

    /** Whether a POST is an upload. */
    static boolean isUpload(String endpoint, String path, @Nullable String contentType) {
        return path.equals(endpoint + "/" + PATH) && contentType != null && isLines(contentType);
    }

    static boolean isLines(String contentType) {
        return TYPES.matcher(contentType.toLowerCase(Locale.ROOT)).matches();
    }

    /**
     * Whether an {@code Accept} header names JSON Lines. The filters then ask for JSON in its place, because Spring
     * Boot routes by that header: an export sets its own content type, and all other answers are JSON.
     */
    static boolean acceptsLines(@Nullable String accept) {
        return accept != null && TYPES.matcher(accept.toLowerCase(Locale.ROOT)).find();
    }

    /** Keeps a body until {@link #end}; returns its key. */
    String begin(InputStreamSource body) {
        String key = UUID.randomUUID().toString();
        bodies.put(key, body);
        return key;
    }

    /** The JSON object that is the placeholder for a body. */
    static byte[] json(String key) {
        return new JsonLine().put(PARAMETER, key).toString().getBytes(StandardCharsets.UTF_8);
    }

    void end(String key) {
        bodies.remove(key);
    }

    /**
     * Opens the body with that key, once.
     *
     * @throws P2pOperationException if there is none
     */
    public InputStream open(String key) throws IOException {
        InputStreamSource body = bodies.remove(key);
        if (body == null) {
            throw P2pOperationException.badRequest(
                    "malformed_input", "Send the lines as the body, with Content-Type: " + JSON_LINES + ".");
        }
        return body.getInputStream();
    }
}
