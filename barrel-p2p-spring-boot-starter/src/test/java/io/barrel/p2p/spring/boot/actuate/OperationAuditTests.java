package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;

class OperationAuditTests {

    private final List<AuditEvent> events = new ArrayList<>();
    private final OperationAudit audit =
            new OperationAudit(event -> events.add(((AuditApplicationEvent) event).getAuditEvent()));
    private final CallerAdvisor advisor = new CallerAdvisor(audit);

    @Test
    void operationIsAuditedUnderTheNameOfItsCaller() {
        OperationInvoker advised = advised("p2p", OperationType.WRITE);

        advised.invoke(calledBy(() -> "alice"));
        audit.record("P2P_KEY_ROTATED", Map.of());

        assertThat(events).extracting(AuditEvent::getPrincipal).containsExactly("alice", "anonymous");
    }

    @Test
    void callerWithoutAPrincipalIsAnonymous() {
        advised("p2p", OperationType.DELETE).invoke(calledBy(null));

        assertThat(events).extracting(AuditEvent::getPrincipal).containsExactly("anonymous");
    }

    @Test
    void otherEndpointsAndReadsAreLeftAlone() {
        OperationInvoker invoker = context -> "done";

        assertThat(advisor.apply(EndpointId.of("env"), OperationType.WRITE, mock(OperationParameters.class), invoker))
                .isSameAs(invoker);
        assertThat(advisor.apply(EndpointId.of("p2p"), OperationType.READ, mock(OperationParameters.class), invoker))
                .isSameAs(invoker);
    }

    private OperationInvoker advised(String endpoint, OperationType type) {
        return advisor.apply(EndpointId.of(endpoint), type, mock(OperationParameters.class), context -> {
            audit.record("P2P_KEY_ROTATED", Map.of());
            return "done";
        });
    }

    private static InvocationContext calledBy(@Nullable Principal principal) {
        SecurityContext security = new SecurityContext() {
            @Override
            public @Nullable Principal getPrincipal() {
                return principal;
            }

            @Override
            public boolean isUserInRole(String role) {
                return false;
            }
        };
        return new InvocationContext(security, Map.of());
    }
}
