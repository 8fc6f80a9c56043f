package io.barrel.p2p.spring.boot.internal.lifecycle;

import java.util.Locale;
import java.util.Map;

/**
 * One reason why a node is not ready.
 *
 * @param detail the reason in sentences
 */
public record UnreadyReason(Kind kind, String detail) {

    /** The kinds, in their order of precedence. Their names in lower case are documented and stable. */
    public enum Kind {
        FAILED,
        STOPPED,
        STORE_FAILING,
        STORE_DAMAGED,
        HEAP_FULL,
        NOT_SYNCHRONIZED,
        CATCHING_UP,
        REFUSED,
        NAME_CONFLICT,
        ISOLATED,
        LEFT,
        TOO_FEW_PEERS,
        REFUSING_TRAFFIC
    }

    /** As health details and the endpoint show it. */
    public Map<String, String> describe() {
        return Map.of("reason", kind.name().toLowerCase(Locale.ROOT), "detail", detail);
    }
}
