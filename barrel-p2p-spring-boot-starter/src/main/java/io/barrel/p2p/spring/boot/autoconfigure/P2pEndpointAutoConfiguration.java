package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.actuate.EndpointConfiguration;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.internal.endpoint.ConsoleAddresses;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWarDeployment;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Configures the {@code p2p} endpoint over HTTP and JMX, its audit events, and cookie masking in other endpoints. */
@AutoConfiguration(
        after = P2pAutoConfiguration.class,
        beforeName = {
            "org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.endpoint.jmx.JmxEndpointAutoConfiguration"
        })
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
@Import(EndpointConfiguration.class)
public final class P2pEndpointAutoConfiguration {

    /** Before the application's customizers, which may set other metadata. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnNotWarDeployment
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    BarrelP2pCustomizer p2pServletConsole(Environment environment, P2pProperties properties) {
        return ConsoleAdvertiser.customizer(
                environment,
                properties,
                ActuatorPaths.servlet(environment),
                ConsoleAddresses.endpointPath(environment));
    }

    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    BarrelP2pCustomizer p2pReactiveConsole(Environment environment, P2pProperties properties) {
        return ConsoleAdvertiser.customizer(
                environment,
                properties,
                ActuatorPaths.reactive(environment),
                ConsoleAddresses.endpointPath(environment));
    }
}
