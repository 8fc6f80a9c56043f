package io.barrel.p2p.spring.boot.actuate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.util.ClassUtils;
import org.springframework.util.MimeType;

/**
 * Serves the console's page and the files that it loads. The page refers to them relative to the endpoint's own path,
 * so that it works with any base path and port. Any thread.
 */
@ImportRuntimeHints(P2pConsole.Hints.class)
class P2pConsole {

    /** The section of the endpoint that has its files. */
    public static final String SECTION = "console";

    static final String PAGE = "index.html";

    /** The names of the files that the browser loads. None can lead out of their directory. */
    private static final Pattern FILE = Pattern.compile("[a-z-]+\\.(js|css|svg)");

    private static final MimeType HTML = text("html");

    private static final String BASE = "{{console}}";

    private final Supplier<String> endpointPath;

    /**
     * Creates a console.
     *
     * @param endpointPath path of the endpoint below the base path of all endpoints, such as {@code p2p}
     */
    P2pConsole(Supplier<String> endpointPath) {
        this.endpointPath = endpointPath;
    }

    /** The page. */
    public WebEndpointResponse<Object> page() {
        String path = endpointPath.get();
        String last = path.substring(path.lastIndexOf('/') + 1);
        // Leaves no character with a meaning in HTML.
        String base = URLEncoder.encode(last, StandardCharsets.UTF_8).replace("+", "%20") + "/" + SECTION;
        try {
            String page =
                    resource(PAGE).getContentAsString(StandardCharsets.UTF_8).replace(BASE, base);
            return new WebEndpointResponse<>(new ByteArrayResource(page.getBytes(StandardCharsets.UTF_8)), HTML);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A file of the page; empty if there is none of that name. */
    public Optional<WebEndpointResponse<Object>> file(String name) {
        if (!FILE.matcher(name).matches() || !resource(name).exists()) {
            return Optional.empty();
        }
        return Optional.of(new WebEndpointResponse<>(resource(name), type(name)));
    }

    private static MimeType type(String name) {
        if (name.endsWith(".js")) {
            return text("javascript");
        }
        return name.endsWith(".css") ? text("css") : new MimeType("image", "svg+xml");
    }

    private static Resource resource(String name) {
        return new ClassPathResource("console/" + name, P2pConsole.class);
    }

    /** Hints for the files, which are not referenced in code. */
    static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
            hints.resources().registerPattern(ClassUtils.addResourcePathToPackagePath(P2pConsole.class, "console/*"));
        }
    }

    private static MimeType text(String subtype) {
        return new MimeType("text", subtype, StandardCharsets.UTF_8);
    }
}
