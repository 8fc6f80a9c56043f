package com.example.secure;

import static org.springframework.security.config.Customizer.withDefaults;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

@Configuration(proxyBeanMethods = false)
class ActuatorSecurity {

    @Bean
    SecurityFilterChain security(HttpSecurity http) {
        return http.authorizeHttpRequests(requests -> requests.requestMatchers(EndpointRequest.to("health"))
                        .permitAll()
                        .requestMatchers(EndpointRequest.to("p2p").withHttpMethod(HttpMethod.GET))
                        .hasAnyRole("VIEWER", "OPERATOR")
                        .requestMatchers(EndpointRequest.toAnyEndpoint())
                        .hasRole("OPERATOR")
                        .anyRequest()
                        .authenticated())
                .formLogin(withDefaults())
                .httpBasic(withDefaults())
                .csrf(csrf -> csrf.spa().ignoringRequestMatchers(ActuatorSecurity::isFromNoBrowser))
                .build();
    }

    /** Browsers send one of these headers with every POST. */
    private static boolean isFromNoBrowser(HttpServletRequest request) {
        return request.getHeader("Origin") == null && request.getHeader("Sec-Fetch-Site") == null;
    }
}
