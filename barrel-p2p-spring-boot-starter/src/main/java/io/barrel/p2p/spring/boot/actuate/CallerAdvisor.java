package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import java.security.Principal;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;

/** Audits who calls an operation. A method parameter for the caller would make Spring Boot require a request body. */
final class CallerAdvisor implements OperationInvokerAdvisor {

    private final OperationAudit audit;

    /** Creates an advisor that reports callers to the given audit. */
    CallerAdvisor(OperationAudit audit) {
        this.audit = audit;
    }

    @Override
    public OperationInvoker apply(
            EndpointId endpointId,
            OperationType operationType,
            OperationParameters parameters,
            OperationInvoker invoker) {
        return endpointId.equals(P2pEndpoint.ID) && operationType != OperationType.READ
                ? context -> audit.runAs(context.resolveArgument(Principal.class), () -> invoker.invoke(context))
                : invoker;
    }
}
