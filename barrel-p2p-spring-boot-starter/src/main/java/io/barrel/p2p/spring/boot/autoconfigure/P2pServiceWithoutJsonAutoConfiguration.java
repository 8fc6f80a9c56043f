package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/** Fails the start of an application that has {@link P2pService} beans and no {@code JsonMapper}. */
@AutoConfiguration(after = P2pServiceAutoConfiguration.class)
@ConditionalOnBean({ServiceRegistry.class, P2pProperties.class})
@ConditionalOnMissingBean(name = "p2pServiceRegistrar", type = "tools.jackson.databind.json.JsonMapper")
public final class P2pServiceWithoutJsonAutoConfiguration {

    @Bean
    static SmartInitializingSingleton p2pServicesWithoutJson(ListableBeanFactory beans) {
        return () -> {
            List<String> names = List.of(beans.getBeanNamesForAnnotation(P2pService.class));
            if (!names.isEmpty()) {
                throw new InvalidMethodException(
                        "The @P2pService beans " + names + " cannot be called, because there is no JsonMapper bean",
                        "Add spring-boot-starter-jackson: services use Jackson 3, also beside Jackson 2.",
                        null);
            }
        };
    }
}
