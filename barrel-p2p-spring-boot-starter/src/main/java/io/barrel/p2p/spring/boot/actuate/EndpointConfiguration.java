package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.jmx.JmxOperation;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of the endpoint, over HTTP and JMX. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(EndpointProperties.class)
public final class EndpointConfiguration {

    @Bean
    @ConditionalOnMissingBean
    OperationAudit p2pOperationAudit(ApplicationEventPublisher publisher) {
        return new OperationAudit(publisher);
    }

    @Bean
    @ConditionalOnMissingBean
    CallerAdvisor p2pCallerAdvisor(OperationAudit audit) {
        return new CallerAdvisor(audit);
    }

    @Bean
    @ConditionalOnMissingBean
    CookieSanitizingFunction p2pCookieSanitizingFunction() {
        return new CookieSanitizingFunction();
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint(P2pEndpoint.class)
    EndpointOperations p2pEndpointOperations(ObjectProvider<EndpointContributor> contributors) {
        return EndpointOperations.of(contributors.orderedStream());
    }

    @Bean
    @ConditionalOnAvailableEndpoint(P2pEndpoint.class)
    ProblemContributor p2pProblemContributor(BarrelP2p node, NodeReadiness readiness) {
        return new ProblemContributor(node, readiness);
    }

    private static Access access(@Nullable EndpointAccessResolver resolver) {
        return resolver == null ? Access.READ_ONLY : resolver.accessFor(P2pEndpoint.ID, Access.READ_ONLY);
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    OperatorRoles p2pOperatorRoles(EndpointProperties properties) {
        return new OperatorRoles(properties.roles());
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint
    P2pEndpoint p2pEndpoint(
            BarrelP2p node, EndpointOperations operations, ObjectProvider<EndpointAccessResolver> resolver) {
        return new P2pEndpoint(node, operations, access(resolver.getIfAvailable()));
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    P2pConsole p2pConsole(ObjectProvider<PathMappedEndpoints> paths) {
        // Resolved later: the paths depend on all endpoints, this one included.
        return new P2pConsole(() -> paths.getObject().getRootPath(P2pEndpoint.ID));
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    P2pEndpointWebExtension p2pEndpointWebExtension(
            P2pEndpoint endpoint,
            EndpointOperations operations,
            OperatorRoles operators,
            P2pConsole console,
            TargetNode target) {
        return new P2pEndpointWebExtension(endpoint, operations, operators, console, target);
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    TargetNode p2pTargetNode(BarrelP2p node) {
        return new TargetNode(node);
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnClass(name = "org.springframework.http.MediaType")
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    RequestRules p2pRequestRules(TargetNode target, ObjectProvider<EndpointAccessResolver> resolver) {
        return new RequestRules(target, access(resolver.getIfAvailable()));
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    WebRequestAdvisor p2pWebRequestAdvisor() {
        return new WebRequestAdvisor();
    }

    /** In each context that has endpoints: a post-processor only processes beans of its own context. */
    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.JMX)
    static JmxOperations p2pJmxOperations(
            ObjectProvider<EndpointOperations> operations,
            ObjectProvider<OperationFilter<JmxOperation>> filters,
            ObjectProvider<OperationInvokerAdvisor> advisors) {
        return new JmxOperations(operations::getObject, filters, advisors);
    }
}
