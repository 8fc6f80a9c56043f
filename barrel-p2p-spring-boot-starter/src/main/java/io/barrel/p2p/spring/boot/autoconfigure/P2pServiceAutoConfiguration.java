package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import io.barrel.p2p.spring.boot.service.ServiceConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/** Auto-configuration of {@link P2pService} beans and {@link P2pClients}, for an application with Jackson. */
@AutoConfiguration(
        after = P2pAutoConfiguration.class,
        afterName = "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration")
@ConditionalOnClass(JsonMapper.class)
@ConditionalOnBean({ServiceRegistry.class, P2pProperties.class, JsonMapper.class})
@Import(ServiceConfiguration.class)
public final class P2pServiceAutoConfiguration {}
