package io.barrel.p2p.spring.boot.actuate;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.Operation;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * What the configuration lets callers of the {@code p2p} endpoint do and see.
 *
 * @param granted the access of a caller whom no role restricts
 * @param showValues whether callers who may not operate see the application's data too
 */
record EndpointAccess(Access granted, boolean showValues) {

    /** Spring Boot's other switches may restrict the endpoint, but only its own {@code access} opens operations. */
    static EndpointAccess of(Environment environment, @Nullable EndpointAccessResolver resolver) {
        Binder binder = Binder.get(environment);
        Access own = binder.bind("management.endpoint.p2p.access", Access.class).orElse(Access.READ_ONLY);
        Access resolved = resolver == null ? Access.READ_ONLY : resolver.accessFor(P2pEndpoint.ID, Access.READ_ONLY);
        return new EndpointAccess(
                own == Access.UNRESTRICTED ? resolved : resolved.cap(Access.READ_ONLY),
                binder.bind("barrel.p2p.map.show-values", Boolean.class).orElse(false));
    }

    /** Removes the endpoint's writes unless they are granted. */
    <O extends Operation> OperationFilter<O> filter() {
        return (operation, endpoint, defaultAccess) -> !endpoint.equals(P2pEndpoint.ID)
                || operation.getType() == OperationType.READ
                || granted == Access.UNRESTRICTED;
    }

    /** Whether a caller with this access sees map keys and reminder names. */
    boolean showsDataTo(Access caller) {
        return showValues || caller == Access.UNRESTRICTED;
    }
}
