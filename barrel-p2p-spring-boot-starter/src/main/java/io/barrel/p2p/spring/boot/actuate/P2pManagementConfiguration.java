package io.barrel.p2p.spring.boot.actuate;

import jakarta.servlet.Filter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/** What the {@code p2p} endpoint needs of the web server that serves the actuator, whether or not that is the one of the application. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnClass(Filter.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public final class P2pManagementConfiguration {

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    BodyLimit p2pBodyLimit(ObjectProvider<PathMappedEndpoints> paths) {
        return new BodyLimit(() -> paths.getObject().getPath(P2pEndpoint.ID));
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    AmbiguousPaths.InServlet p2pAmbiguousPaths(ObjectProvider<PathMappedEndpoints> paths) {
        return new AmbiguousPaths.InServlet(() -> paths.getObject().getPath(P2pEndpoint.ID));
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    ServletUploads p2pServletUploads(ObjectProvider<PathMappedEndpoints> paths, ObjectProvider<Uploads> uploads) {
        return new ServletUploads(
                () -> paths.getObject().getPath(P2pEndpoint.ID), uploads.getIfAvailable(Uploads::new));
    }
}
