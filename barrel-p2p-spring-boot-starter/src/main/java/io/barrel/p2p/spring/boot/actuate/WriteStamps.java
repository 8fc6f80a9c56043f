package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Carries the verdict of {@link CrossSiteRule} from a filter to the operation, to which Spring Boot passes no headers.
 * The operation refuses a write without a stamp, so no way around the filter leads to it. A servlet container runs both
 * on one thread, which holds the stamp. WebFlux does not, so there a parameter has its key. Any thread may call it; the
 * keys are in a concurrent map.
 */
final class WriteStamps {

    /** The parameter that has the key. */
    static final String PARAMETER = "p2pStamp";

    enum Stamp {
        ALLOWED,
        CROSS_SITE
    }

    @SuppressWarnings("ThreadLocalUsage") // each application has its own stamps
    private final ThreadLocal<@Nullable Stamp> ofThread = new ThreadLocal<>();

    private final Map<String, Stamp> byKey = new ConcurrentHashMap<>();

    /** Stamps the request of this thread, until {@link #clearThread}. */
    void stampThread(Stamp stamp) {
        ofThread.set(stamp);
    }

    void clearThread() {
        ofThread.remove();
    }

    /** Keeps a stamp until {@link #revoke}; returns its key. */
    String issue(Stamp stamp) {
        String key = UUID.randomUUID().toString();
        byKey.put(key, stamp);
        return key;
    }

    void revoke(String key) {
        byKey.remove(key);
    }

    /**
     * Checks the stamp of a write.
     *
     * @param key the value of {@link #PARAMETER}, if the request has it
     * @throws P2pOperationException unless the write is allowed
     */
    void check(@Nullable Object key) {
        Stamp stamp = key == null ? ofThread.get() : byKey.get(key.toString());
        if (stamp == null) {
            throw new P2pOperationException(
                    403,
                    "unchecked_request",
                    "The request has not passed the starter's filter, which keeps out pages of other sites. Leave that"
                            + " filter enabled, also in MockMvc, and do not hand the request to another thread.");
        }
        if (stamp == Stamp.CROSS_SITE) {
            throw new P2pOperationException(
                    403,
                    "cross_site",
                    "A browser sent the request for a page of another site. If that page is yours, allow its origin"
                            + " and the method in management.endpoints.web.cors.");
        }
    }
}
