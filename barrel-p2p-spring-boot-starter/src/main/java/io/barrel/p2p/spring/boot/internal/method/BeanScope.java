package io.barrel.p2p.spring.boot.internal.method;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.Scope;

/** Checks the scope of a bean that is called on threads of the node. */
final class BeanScope {

    /** Scopes of Spring that exist only in a web application. */
    private static final Set<String> WEB_SCOPES = Set.of("request", "session", "websocket");

    private BeanScope() {}

    /** The name of a bean's scope if it is only available on other threads, such as request threads; otherwise null. */
    static @Nullable String ofOtherThreads(ConfigurableBeanFactory beans, String bean) {
        String name = BeanFactoryUtils.transformedBeanName(bean);
        String target = ScopedProxyUtils.getTargetBeanName(name);
        String defined = beans.containsBean(target) ? target : name;
        if (beans.containsSingleton(defined) || !beans.containsLocalBean(defined)) {
            return null;
        }
        String scope = beans.getMergedBeanDefinition(defined).getScope();
        if (scope == null || scope.isEmpty()) {
            return null;
        }
        Scope registered = beans.getRegisteredScope(scope);
        boolean reached = registered == null ? !WEB_SCOPES.contains(scope) : isAvailable(registered);
        return reached ? null : scope;
    }

    /** Whether a scope is available on this thread. Spring's scopes throw if it is not; for others it is unknown. */
    private static boolean isAvailable(Scope scope) {
        if (!scope.getClass().getName().startsWith("org.springframework.")) {
            return true;
        }
        try {
            scope.resolveContextualObject("request");
            scope.getConversationId();
            return true;
        } catch (IllegalStateException e) {
            return false;
        } catch (RuntimeException e) {
            return true; // The scope is available and only has no object of that name.
        }
    }
}
