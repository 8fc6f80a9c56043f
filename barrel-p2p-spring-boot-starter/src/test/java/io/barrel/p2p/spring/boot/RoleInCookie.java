package io.barrel.p2p.spring.boot;

import jakarta.servlet.Filter;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.http.HttpCookie;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.web.server.WebFilter;
import org.springframework.web.util.WebUtils;

/** Stands for a login: the user has the role that a cookie names. */
public class RoleInCookie {

    private static final String NAME = "role";

    @Bean
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    FilterRegistrationBean<Filter> login() {
        FilterRegistrationBean<Filter> login = new FilterRegistrationBean<>(
                (request, response, chain) -> chain.doFilter(new User((HttpServletRequest) request), response));
        login.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return login;
    }

    @Bean
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    WebFilter reactiveLogin() {
        return (exchange, chain) -> {
            HttpCookie cookie = exchange.getRequest().getCookies().getFirst(NAME);
            String role = "ROLE_" + (cookie == null ? "" : cookie.getValue());
            return chain.filter(exchange)
                    .contextWrite(ReactiveSecurityContextHolder.withAuthentication(
                            UsernamePasswordAuthenticationToken.authenticated(
                                    "alice", "", AuthorityUtils.createAuthorityList(role))));
        };
    }

    private static final class User extends HttpServletRequestWrapper {

        User(HttpServletRequest request) {
            super(request);
        }

        @Override
        public boolean isUserInRole(String role) {
            Cookie cookie = WebUtils.getCookie(this, NAME);
            return cookie != null && cookie.getValue().equals(role);
        }
    }
}
