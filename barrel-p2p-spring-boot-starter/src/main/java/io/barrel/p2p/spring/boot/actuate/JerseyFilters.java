package io.barrel.p2p.spring.boot.actuate;

import jakarta.servlet.Filter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/**
 * Where a web server has Jersey as a filter, whether Spring Boot or the application has registered it. It creates no
 * registration, because one may depend on the starter's filters. The server has created all before it asks for orders.
 */
record JerseyFilters(ConfigurableListableBeanFactory beans) {

    private static final String JERSEY = "org.glassfish.jersey.servlet.ServletContainer";

    /** Below the context path, without a trailing slash; none if Jersey is a servlet. */
    List<String> paths() {
        return registrations().stream()
                .flatMap(registration -> registration.getUrlPatterns().stream())
                .map(pattern -> pattern.replace("/*", ""))
                .toList();
    }

    /** The last order at which another filter runs, because Jersey ends the chain. */
    int orderBefore() {
        return registrations().stream()
                .mapToInt(jersey -> Math.max(jersey.getOrder(), Ordered.HIGHEST_PRECEDENCE + 1) - 1)
                .min()
                .orElse(Ordered.LOWEST_PRECEDENCE);
    }

    private List<FilterRegistrationBean<?>> registrations() {
        List<FilterRegistrationBean<?>> found = new ArrayList<>();
        for (String name : beans.getBeanNamesForType(FilterRegistrationBean.class, true, false)) {
            if (beans.getSingleton(name) instanceof FilterRegistrationBean<?> registration
                    && isJersey(registration.getFilter())) {
                found.add(registration);
            }
        }
        return found;
    }

    private static boolean isJersey(@Nullable Filter filter) {
        ClassLoader loader = filter == null ? null : filter.getClass().getClassLoader();
        return ClassUtils.isPresent(JERSEY, loader)
                && ClassUtils.resolveClassName(JERSEY, loader).isInstance(filter);
    }
}
