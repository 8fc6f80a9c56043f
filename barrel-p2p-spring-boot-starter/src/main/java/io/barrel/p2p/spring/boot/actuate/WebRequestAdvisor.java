package io.barrel.p2p.spring.boot.actuate;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationArgumentResolver;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;

/** Lets operations of the {@code p2p} endpoint declare a parameter of type {@link WebRequestArguments}. */
final class WebRequestAdvisor implements OperationInvokerAdvisor {

    @Override
    public OperationInvoker apply(
            EndpointId endpointId,
            OperationType operationType,
            OperationParameters parameters,
            OperationInvoker invoker) {
        return endpointId.equals(P2pEndpoint.ID) ? context -> invoker.invoke(withArguments(context)) : invoker;
    }

    private static InvocationContext withArguments(InvocationContext context) {
        SecurityContext caller = context.resolveArgument(SecurityContext.class);
        return new InvocationContext(
                caller == null ? SecurityContext.NONE : caller,
                context.getArguments(),
                OperationArgumentResolver.of(
                        WebRequestArguments.class, () -> new WebRequestArguments(context.getArguments())),
                new Others(context));
    }

    /** Resolves all other arguments as the web server does. */
    private record Others(InvocationContext context) implements OperationArgumentResolver {

        @Override
        public boolean canResolve(Class<?> type) {
            return context.canResolve(type);
        }

        @Override
        public <T> @Nullable T resolve(Class<T> type) {
            return context.resolveArgument(type);
        }
    }
}
