package io.barrel.p2p.spring.boot.internal.stomp;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.messaging.simp.user.DefaultUserDestinationResolver;

/**
 * Lets Spring resolve user destinations to local sessions only. It would otherwise send a message for each remote
 * session too, and keep an ordering queue for it that no disconnect removes.
 */
public final class LocalUserResolution implements BeanPostProcessor {

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof DefaultUserDestinationResolver original
                && original.getClass() == DefaultUserDestinationResolver.class
                && original.getSimpUserRegistry() instanceof ClusterUserRegistry users) {
            DefaultUserDestinationResolver resolver = new DefaultUserDestinationResolver(users.local);
            resolver.setUserDestinationPrefix(original.getDestinationPrefix());
            resolver.setRemoveLeadingSlash(original.isRemoveLeadingSlash());
            return resolver;
        }
        return bean;
    }
}
