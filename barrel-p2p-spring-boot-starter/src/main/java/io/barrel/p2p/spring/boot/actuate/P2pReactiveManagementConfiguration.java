package io.barrel.p2p.spring.boot.actuate;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.server.WebFilter;

/** As {@link P2pManagementConfiguration}, for WebFlux. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnClass(WebFilter.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
public final class P2pReactiveManagementConfiguration {

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    ReactiveEndpointFilter p2pEndpointFilter(
            ObjectProvider<PathMappedEndpoints> paths,
            ObjectProvider<RequestRules> rules,
            ObjectProvider<Uploads> uploads,
            ObjectProvider<WriteStamps> stamps,
            Environment environment) {
        return new ReactiveEndpointFilter(
                P2pEndpoint.path(paths),
                rules::getObject,
                uploads.getIfAvailable(Uploads::new),
                new CrossSiteRule(environment),
                stamps.getIfAvailable(WriteStamps::new));
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    CsrfHint.InWebFlux p2pCsrfHint(ObjectProvider<PathMappedEndpoints> paths) {
        return new CsrfHint.InWebFlux(P2pEndpoint.path(paths));
    }
}
