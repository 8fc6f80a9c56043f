package io.barrel.p2p.spring.boot.internal.endpoint;

import java.security.Principal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;

/** Publishes audit events for operations of the endpoint and for other events of capabilities. Any thread. */
public final class OperationAudit {

    private static final String ANONYMOUS = "anonymous";

    private final ApplicationEventPublisher publisher;
    private final ThreadLocal<String> caller = ThreadLocal.withInitial(() -> ANONYMOUS);

    /** Creates an audit that publishes its events through the given publisher. */
    public OperationAudit(ApplicationEventPublisher publisher) {
        this.publisher = publisher;
    }

    /** Runs a caller's work. Until it returns, {@link #record(String, Map)} publishes under the caller's name. */
    public <T> T runAs(@Nullable Principal principal, Supplier<T> work) {
        caller.set(principal == null ? ANONYMOUS : principal.getName());
        try {
            return work.get();
        } finally {
            caller.remove();
        }
    }

    /** Publishes what an operation did, under the name of its caller. */
    public void record(String type, Map<String, String> data) {
        record(caller.get(), type, data);
    }

    /**
     * Publishes an audit event.
     *
     * @param principal who caused it; null if that is not known
     */
    public void record(@Nullable String principal, String type, Map<String, ? extends @Nullable Object> data) {
        publisher.publishEvent(
                new AuditApplicationEvent(principal == null ? ANONYMOUS : principal, type, new LinkedHashMap<>(data)));
    }
}
