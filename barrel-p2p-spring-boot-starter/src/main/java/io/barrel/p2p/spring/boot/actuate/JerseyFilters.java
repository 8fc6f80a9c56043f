package io.barrel.p2p.spring.boot.actuate;

import jakarta.servlet.Filter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/**
 * Where a web server has Jersey as a filter, whether Spring Boot or the application has registered it.
 *
 * @param paths below the context path, without a trailing slash; none if Jersey is a servlet
 * @param orderBefore the last order at which another filter runs, because Jersey ends the chain
 */
record JerseyFilters(List<String> paths, int orderBefore) {

    /** The name of the starter's own registration, which depends on the others. */
    static final String FORWARD_FILTER = "p2pForwardFilter";

    private static final String JERSEY = "org.glassfish.jersey.servlet.ServletContainer";

    /** Reads the registrations of one context. Moves Jersey back by one if no filter could come before it. */
    static JerseyFilters of(ListableBeanFactory beans) {
        List<String> paths = new ArrayList<>();
        int orderBefore = Ordered.LOWEST_PRECEDENCE;
        for (String name : beans.getBeanNamesForType(FilterRegistrationBean.class, true, false)) {
            if (!name.equals(FORWARD_FILTER)
                    && beans.getBean(name) instanceof FilterRegistrationBean<?> registration
                    && isJersey(registration.getFilter())) {
                registration.getUrlPatterns().forEach(pattern -> paths.add(pattern.replace("/*", "")));
                registration.setOrder(Math.max(registration.getOrder(), Ordered.HIGHEST_PRECEDENCE + 1));
                orderBefore = Math.min(orderBefore, registration.getOrder() - 1);
            }
        }
        return new JerseyFilters(List.copyOf(paths), orderBefore);
    }

    private static boolean isJersey(@Nullable Filter filter) {
        ClassLoader loader = filter == null ? null : filter.getClass().getClassLoader();
        return ClassUtils.isPresent(JERSEY, loader)
                && ClassUtils.resolveClassName(JERSEY, loader).isInstance(filter);
    }
}
