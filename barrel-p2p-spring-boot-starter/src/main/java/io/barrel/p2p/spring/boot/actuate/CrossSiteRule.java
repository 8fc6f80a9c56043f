package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.actuate.WriteStamps.Stamp;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.CorsEndpointProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.web.cors.CorsConfiguration;

/** Recognizes the writes that a browser has sent for a page of another site. Any thread. */
final class CrossSiteRule {

    private final @Nullable CorsConfiguration cors;

    /** Binds Actuator's CORS settings itself, because Jersey has no bean for them. */
    CrossSiteRule(Environment environment) {
        this.cors = Binder.get(environment)
                .bindOrCreate("management.endpoints.web.cors", CorsEndpointProperties.class)
                .toCorsConfiguration();
        if (cors != null) {
            // Irrelevant here, and the check of an origin would throw if credentials were allowed for "*".
            cors.setAllowCredentials(null);
        }
    }

    /**
     * The stamp for a write.
     *
     * @param method the method that was sent, whatever a parameter such as {@code _method} makes of it
     */
    Stamp judge(String method, Function<String, @Nullable String> headers) {
        return isFromAnotherSite(method, headers) && !isAllowed(method, headers.apply(HttpHeaders.ORIGIN))
                ? Stamp.CROSS_SITE
                : Stamp.ALLOWED;
    }

    private boolean isAllowed(String method, @Nullable String origin) {
        return cors != null
                && cors.checkOrigin(origin) != null
                && cors.checkHttpMethod(HttpMethod.valueOf(method)) != null;
    }

    private static boolean isFromAnotherSite(String method, Function<String, @Nullable String> headers) {
        String site = headers.apply("Sec-Fetch-Site");
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        // Over plain HTTP, browsers send only the origin. It differs from the host also if a proxy has changed that.
        String origin = headers.apply(HttpHeaders.ORIGIN);
        return origin != null
                && !origin.endsWith("://" + headers.apply(HttpHeaders.HOST))
                && !needsPreflight(method, headers);
    }

    /** Counts only headers that neither browsers nor proxies add by themselves, as they do {@code Authorization}. */
    private static boolean needsPreflight(String method, Function<String, @Nullable String> headers) {
        String type = headers.apply(HttpHeaders.CONTENT_TYPE);
        return method.equals("DELETE")
                || (type != null && (RequestRules.jsonType(type) != null || Uploads.isLines(type)))
                || "XMLHttpRequest".equals(headers.apply("X-Requested-With"))
                || headers.apply("X-XSRF-TOKEN") != null
                || headers.apply("X-CSRF-TOKEN") != null;
    }
}
