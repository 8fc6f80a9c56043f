package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperation;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationCall;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameter;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;
import org.springframework.boot.actuate.endpoint.jmx.ExposableJmxEndpoint;
import org.springframework.boot.actuate.endpoint.jmx.JmxEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.jmx.JmxOperation;
import org.springframework.boot.actuate.endpoint.jmx.JmxOperationParameter;

/**
 * Adds the {@link EndpointOperations} to the {@code p2p} endpoint over JMX. Spring Boot accepts one extension for each
 * endpoint, with a method for each operation, but here each capability adds its own operations.
 */
final class JmxOperations implements BeanPostProcessor {

    private final Supplier<EndpointOperations> operations;
    private final Supplier<EndpointAccess> access;
    private final ObjectProvider<OperationFilter<JmxOperation>> filters;
    private final ObjectProvider<OperationInvokerAdvisor> advisors;

    /** Creates the JMX operations from those that all filters accept. */
    JmxOperations(
            Supplier<EndpointOperations> operations,
            Supplier<EndpointAccess> access,
            ObjectProvider<OperationFilter<JmxOperation>> filters,
            ObjectProvider<OperationInvokerAdvisor> advisors) {
        this.operations = operations;
        this.access = access;
        this.filters = filters;
        this.advisors = advisors;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        return bean instanceof JmxEndpointsSupplier supplier
                ? (JmxEndpointsSupplier) () ->
                        supplier.getEndpoints().stream().map(this::complete).toList()
                : bean;
    }

    private ExposableJmxEndpoint complete(ExposableJmxEndpoint endpoint) {
        if (!endpoint.getEndpointId().equals(P2pEndpoint.ID)) {
            return endpoint;
        }
        List<JmxOperation> all = new ArrayList<>(endpoint.getOperations());
        operations.get().all().stream()
                .map(operation -> new Exposed(operation, advised(operation)))
                .filter(operation -> filters.orderedStream()
                        .allMatch(filter -> filter.match(operation, P2pEndpoint.ID, endpoint.getDefaultAccess())))
                .forEach(all::add);
        return new Complete(endpoint, List.copyOf(all));
    }

    private OperationInvoker advised(EndpointOperation operation) {
        Parameters parameters = new Parameters(
                operation.arguments().stream().map(Parameter::new).toList());
        EndpointAccess configured = access.get();
        boolean seesData = configured.showsDataTo(configured.granted());
        OperationInvoker invoker = context -> invoke(operation, context, seesData);
        for (OperationInvokerAdvisor advisor : advisors.orderedStream().toList()) {
            invoker = advisor.apply(P2pEndpoint.ID, operation.type(), parameters, invoker);
        }
        return invoker;
    }

    private static @Nullable Object invoke(EndpointOperation operation, InvocationContext context, boolean seesData) {
        String variable = operation.variable();
        String entry =
                variable == null ? "" : Objects.toString(context.getArguments().get(variable), "");
        return operation.work().apply(new OperationCall(entry, context.getArguments(), false, seesData));
    }

    private record Complete(ExposableJmxEndpoint endpoint, Collection<JmxOperation> operations)
            implements ExposableJmxEndpoint {

        @Override
        public EndpointId getEndpointId() {
            return endpoint.getEndpointId();
        }

        @Override
        public Access getDefaultAccess() {
            return endpoint.getDefaultAccess();
        }

        @Override
        public Collection<JmxOperation> getOperations() {
            return operations;
        }
    }

    private record Exposed(EndpointOperation operation, OperationInvoker invoker) implements JmxOperation {

        @Override
        public OperationType getType() {
            return operation.type();
        }

        @Override
        public @Nullable Object invoke(InvocationContext context) {
            return invoker.invoke(context);
        }

        @Override
        public String getName() {
            return operation.name();
        }

        @Override
        public Class<?> getOutputType() {
            return Object.class;
        }

        @Override
        public String getDescription() {
            return "Invoke " + operation.name() + " for endpoint " + P2pEndpoint.ID;
        }

        @Override
        public List<JmxOperationParameter> getParameters() {
            return operation.arguments().stream()
                    .<JmxOperationParameter>map(Parameter::new)
                    .toList();
        }
    }

    private record Parameters(List<Parameter> all) implements OperationParameters {

        @Override
        public int getParameterCount() {
            return all.size();
        }

        @Override
        public OperationParameter get(int index) {
            return all.get(index);
        }

        @Override
        public Stream<OperationParameter> stream() {
            return all.stream().map(OperationParameter.class::cast);
        }

        @Override
        public Iterator<OperationParameter> iterator() {
            return stream().iterator();
        }
    }

    private record Parameter(String name) implements OperationParameter, JmxOperationParameter {

        @Override
        public String getName() {
            return name;
        }

        @Override
        public Class<?> getType() {
            return String.class;
        }

        @Override
        public boolean isMandatory() {
            return true;
        }

        @Override
        public <T extends Annotation> @Nullable T getAnnotation(Class<T> annotation) {
            return null;
        }

        @Override
        public @Nullable String getDescription() {
            return null;
        }
    }
}
