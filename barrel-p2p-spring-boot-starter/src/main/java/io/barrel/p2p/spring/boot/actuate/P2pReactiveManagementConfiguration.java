package io.barrel.p2p.spring.boot.actuate;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.server.WebFilter;

/** As {@link P2pManagementConfiguration}, for WebFlux. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnClass(WebFilter.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
public final class P2pReactiveManagementConfiguration {

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    ReactiveUploads p2pReactiveUploads(ObjectProvider<PathMappedEndpoints> paths, ObjectProvider<Uploads> uploads) {
        return new ReactiveUploads(
                () -> paths.getObject().getPath(P2pEndpoint.ID), uploads.getIfAvailable(Uploads::new));
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    AmbiguousPaths.InWebFlux p2pAmbiguousPaths(ObjectProvider<PathMappedEndpoints> paths) {
        return new AmbiguousPaths.InWebFlux(() -> paths.getObject().getPath(P2pEndpoint.ID));
    }
}
