package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/** Reports which {@link P2pService} beans are not offered because the application has no {@code JsonMapper}. */
@AutoConfiguration(after = P2pServiceAutoConfiguration.class)
@ConditionalOnBean({ServiceRegistry.class, P2pProperties.class})
@ConditionalOnMissingBean(name = "p2pServiceRegistrar")
public final class P2pServiceWithoutJsonAutoConfiguration {

    @Bean
    static SmartInitializingSingleton p2pServicesWithoutJson(ListableBeanFactory beans) {
        return () -> {
            List<String> names = List.of(beans.getBeanNamesForAnnotation(P2pService.class));
            if (!names.isEmpty()) {
                Problem problem = ProblemCode.CONFIGURATION_IGNORED.warning(
                        "P2pService",
                        "No service is offered by " + names + ": there is no JsonMapper bean.",
                        "Add spring-boot-starter-jackson: services use Jackson 3, also beside Jackson 2.");
                IgnoredConfiguration.report(beans, problem.withKeys(Map.of("beanNames", names)));
            }
        };
    }
}
