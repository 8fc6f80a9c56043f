package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.oauth2.client.oidc.session.OidcSessionRegistry;
import org.springframework.security.web.SecurityFilterChain;

class OidcLogoutTests {

    @Test
    void backChannelIsReportedUntilItHasAnotherRegistry() {
        String sources = "--spring.main.sources=" + BackChannel.class.getName();
        try (Instance instance = Instance.start("oidc", List.of("http-sessions"), sources)) {
            assertThat(instance.listed("advice")).contains("oidc-logout");
        }
        try (Instance instance = Instance.start("oidc-shared", List.of("http-sessions", "oidc-logout"), sources)) {
            assertThat(instance.listed("advice")).contains("quartz").doesNotContain("oidc-logout");
        }
    }

    static class BackChannel {

        @Bean
        @Order(0)
        SecurityFilterChain oidc(HttpSecurity http) {
            return http.securityMatcher("/logout/connect/**")
                    .oauth2Login(Customizer.withDefaults())
                    .oidcLogout(logout -> logout.backChannel(Customizer.withDefaults()))
                    .build();
        }

        @Bean
        @Profile("oidc-logout")
        OidcSessionRegistry oidcSessions() {
            return mock(OidcSessionRegistry.class);
        }
    }
}
