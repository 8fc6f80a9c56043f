package org.example.host;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Has properties bound before all post-processors are registered, as Spring AI's MCP server does. */
@EnableConfigurationProperties(EarlyBinding.Settings.class)
class EarlyBinding {

    @Bean
    static BeanPostProcessor postProcessorWithProperties(Settings settings) {
        return new BeanPostProcessor() {};
    }

    @ConfigurationProperties("host")
    static class Settings {}
}
