package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.internal.cloud.CloudProperties;
import io.barrel.p2p.spring.boot.internal.cloud.P2pRegistration;
import io.barrel.p2p.spring.boot.internal.cloud.WebAnnouncement;
import io.barrel.p2p.spring.boot.internal.cloud.WebAnnouncer;
import io.barrel.p2p.spring.boot.internal.cloud.WebPaths;
import io.barrel.p2p.spring.boot.internal.cloud.WebServers;
import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/** Auto-configuration of the announcement of the application's own web endpoint, for an application that has a name. */
@AutoConfiguration(
        after = P2pAutoConfiguration.class,
        beforeName = "org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration")
@ConditionalOnClass({AutoServiceRegistration.class, WebServerInitializedEvent.class})
@ConditionalOnWebApplication
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(name = "spring.cloud.service-registry.auto-registration.enabled", matchIfMissing = true)
@ConditionalOnSwitch({"barrel.p2p.cloud.enabled", "barrel.p2p.cloud.register"})
@Conditional(P2pWebAnnouncementAutoConfiguration.OnName.class)
@ConditionalOnBean({ServiceRegistry.class, P2pProperties.class})
@EnableConfigurationProperties(CloudProperties.class)
public final class P2pWebAnnouncementAutoConfiguration {

    private static final String SERVICE_NAME = "barrel.p2p.cloud.service-name";
    private static final String APPLICATION_NAME = "spring.application.name";

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    WebPaths p2pServletPaths(Environment environment) {
        return ActuatorPaths.servlet(environment);
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    WebPaths p2pReactivePaths(Environment environment) {
        return ActuatorPaths.reactive(environment);
    }

    private static WebServers servers(Environment environment, boolean secure) {
        Binder binder = Binder.get(environment);
        return new WebServers(
                address(binder, "server.address"),
                address(binder, "management.server.address"),
                binder.bind("management.server.ssl", Ssl.class)
                        .map(ssl -> Ssl.isEnabled(ssl))
                        .orElse(secure));
    }

    private static @Nullable String address(Binder binder, String property) {
        InetAddress address = binder.bind(property, InetAddress.class).orElse(null);
        if (address == null || address.isAnyLocalAddress()) {
            return null;
        }
        String host = address.getHostAddress();
        int card = host.indexOf('%');
        return card < 0 ? host : host.substring(0, card);
    }

    /**
     * In the phase that starts last and stops first, as does leaving the cluster. The node leaves after the endpoint is
     * withdrawn, because a bean stops before the beans that it depends on; the web server stops after both.
     *
     * <p>A fallback, like the registration: if another registry, such as Eureka, has such beans, theirs are used.
     */
    @Bean
    @Fallback
    @ConditionalOnMissingBean
    @DependsOn("p2pLeaveLifecycle")
    WebAnnouncer p2pWebAnnouncer(
            BarrelP2p node,
            ServiceRegistry registry,
            CloudProperties properties,
            WebPaths paths,
            ObjectProvider<ServerProperties> server,
            ApplicationContext context,
            Readiness readiness) {
        Boolean secure = properties.secure();
        boolean encrypted = isSecure(server.getIfAvailable());
        WebServers servers = servers(context.getEnvironment(), encrypted);
        WebAnnouncement announcement = new WebAnnouncement(
                name(properties, context.getEnvironment()),
                properties.host(),
                properties.port(),
                secure == null ? encrypted : secure,
                servers,
                paths,
                OriginalKeys.restore(
                        context.getEnvironment(), P2pProperties.PREFIX + ".cloud.metadata", properties.metadata()),
                properties.shutdownDelay());
        return new WebAnnouncer(node, registry, announcement, context, readiness, P2pLeaveLifecycle.PHASE);
    }

    private static String name(CloudProperties properties, Environment environment) {
        String name = properties.serviceName();
        return name != null && StringUtils.hasText(name) ? name : environment.getRequiredProperty(APPLICATION_NAME);
    }

    private static boolean isSecure(@Nullable ServerProperties server) {
        return server != null && Ssl.isEnabled(server.getSsl());
    }

    @Bean
    @Fallback
    @ConditionalOnMissingBean(Registration.class)
    P2pRegistration p2pRegistration(WebAnnouncer announcer) {
        return announcer.registration();
    }

    /** Matches if a property gives the name of the endpoint. */
    static final class OnName extends SpringBootCondition {

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            return new ConditionOutcome(
                    StringUtils.hasText(environment.getProperty(SERVICE_NAME))
                            || StringUtils.hasText(environment.getProperty(APPLICATION_NAME)),
                    "a name in " + SERVICE_NAME + " or " + APPLICATION_NAME);
        }
    }
}
