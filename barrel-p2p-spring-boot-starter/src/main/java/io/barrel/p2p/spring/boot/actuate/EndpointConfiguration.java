package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.jmx.JmxOperation;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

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

    @Bean
    @ConditionalOnAvailableEndpoint(P2pEndpoint.class)
    EndpointAccess p2pEndpointAccess(Environment environment, ObjectProvider<EndpointAccessResolver> resolver) {
        return EndpointAccess.of(environment, resolver.getIfAvailable());
    }

    @Bean
    @ConditionalOnAvailableEndpoint(P2pEndpoint.class)
    OperationFilter<WebOperation> p2pWebOperationFilter(EndpointAccess access) {
        return access.filter();
    }

    @Bean
    @ConditionalOnAvailableEndpoint(P2pEndpoint.class)
    OperationFilter<JmxOperation> p2pJmxOperationFilter(EndpointAccess access) {
        return access.filter();
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint(endpoint = P2pEndpoint.class, exposure = EndpointExposure.WEB)
    WriteStamps p2pWriteStamps() {
        return new WriteStamps();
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
    P2pEndpoint p2pEndpoint(BarrelP2p node, EndpointOperations operations, EndpointAccess access) {
        return new P2pEndpoint(node, operations, access.granted());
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
            EndpointAccess access,
            OperatorRoles operators,
            WriteStamps stamps,
            P2pConsole console,
            TargetNode target) {
        return new P2pEndpointWebExtension(endpoint, operations, access, operators, stamps, console, target);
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
    RequestRules p2pRequestRules(TargetNode target, EndpointAccess access) {
        return new RequestRules(target, access.granted());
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
            ObjectProvider<EndpointAccess> access,
            ObjectProvider<OperationFilter<JmxOperation>> filters,
            ObjectProvider<OperationInvokerAdvisor> advisors) {
        return new JmxOperations(operations::getObject, access::getObject, filters, advisors);
    }
}
