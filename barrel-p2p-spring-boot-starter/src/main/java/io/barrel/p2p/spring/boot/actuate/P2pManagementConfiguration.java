package io.barrel.p2p.spring.boot.actuate;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** What the {@code p2p} endpoint needs of the web server that serves the actuator, be it the application's or not. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnClass(Filter.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public final class P2pManagementConfiguration {

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    ServletEndpointPath p2pEndpointPath(
            ObjectProvider<PathMappedEndpoints> paths, ObjectProvider<JerseyAdapter> jersey) {
        return new ServletEndpointPath(P2pEndpoint.path(paths), jersey.getIfAvailable());
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    ServletEndpointFilter p2pEndpointFilter(
            ServletEndpointPath path,
            ObjectProvider<RequestRules> rules,
            ObjectProvider<Uploads> uploads,
            ObjectProvider<JerseyAdapter> jersey) {
        return new ServletEndpointFilter(
                path, rules::getObject, uploads.getIfAvailable(Uploads::new), jersey.getIfAvailable());
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    ServletStampFilter.Registration p2pStampFilter(ObjectProvider<WriteStamps> stamps, Environment environment) {
        return new ServletStampFilter.Registration(
                new ServletStampFilter(new CrossSiteRule(environment), stamps.getIfAvailable(WriteStamps::new)));
    }

    /** Without Spring MVC, Actuator runs on Jersey. */
    @Bean
    @ConditionalOnClass(name = "org.springframework.http.MediaType")
    @ConditionalOnMissingBean(type = "org.springframework.web.servlet.DispatcherServlet")
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    JerseyAdapter p2pJerseyAdapter(ObjectProvider<EndpointMediaTypes> types, ConfigurableListableBeanFactory beans) {
        return new JerseyAdapter(types.getIfAvailable(() -> EndpointMediaTypes.DEFAULT), new JerseyFilters(beans));
    }

    /** Jersey needs the filter for forwarded requests too. */
    @SuppressWarnings("UnnecessaryMethodReference") // a registration of the bean itself would replace its default one
    @Bean
    @ConditionalOnBean(JerseyAdapter.class)
    FilterRegistrationBean<Filter> p2pForwardFilter(ServletEndpointFilter filter) {
        FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(filter::doFilter) {
            @Override
            public int getOrder() {
                return filter.getOrder();
            }
        };
        registration.setDispatcherTypes(DispatcherType.FORWARD);
        return registration;
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    CsrfHint.InServlet p2pCsrfHint(ServletEndpointPath path) {
        return new CsrfHint.InServlet(path);
    }
}
