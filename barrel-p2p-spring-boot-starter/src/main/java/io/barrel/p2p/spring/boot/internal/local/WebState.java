package io.barrel.p2p.spring.boot.internal.local;

import static io.barrel.p2p.spring.boot.internal.local.LibraryType.CLIENTS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.CONCURRENCY_FILTER;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.CONTEXT_FILTER;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.DEFAULT_CONTEXTS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.GRANT_TYPE;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.GRAPHQL_SCHEMA;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.GRAPHQL_SOCKET;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.GRAPHQL_SOURCE;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.LOGIN_FILTER;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.OIDC_FILTER;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.OIDC_HANDLER;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.OIDC_HANDLERS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.OIDC_SESSIONS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_CHAIN;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_CLIENTS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_MAPPING;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_OIDC_FILTER;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_OIDC_HANDLER;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_OIDC_HANDLERS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_OIDC_SESSIONS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_REGISTRATIONS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_SESSION_CLIENTS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_SESSION_REGISTRY;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REACTIVE_SOCKET;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REGISTRATION;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.REGISTRATIONS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.SECURITY_CHAIN;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.SESSION_CLIENTS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.SESSION_CONTEXTS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.SESSION_REGISTRY;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.SIMPLE_BROKER;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.SOCKET_MAPPING;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.SPRING_SESSION;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.STOMP_BRIDGE;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.WEB_SESSIONS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.WEB_SESSION_MANAGER;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import java.util.Map;
import java.util.stream.Stream;

/** Finds what a web application keeps about its users in the memory of one instance. */
final class WebState {

    private static final String FAN_OUT =
            "Publish each event with P2pTemplate, and pass it on to the local clients in a @P2pListener method, as in the manual's recipe for server-sent events.";

    private static final String SERIALIZABLE =
            "Spring Session needs all session attributes and session-scoped beans to be Serializable.";

    private final Singletons beans;

    WebState(Singletons beans) {
        this.beans = beans;
    }

    /** Sessions are in use once one has held data, or from the start if a login will need one. */
    Stream<Problem> sessions(boolean servletSessionUsed) {
        return adviceIf(
                servletSessionUsed || hasWebSession() || (!beans.has(SPRING_SESSION) && hasSessionLogin()),
                "http-sessions",
                "HTTP sessions are local, so a request that reaches another instance loses its login and session data.",
                "Use Spring Session: add spring-boot-starter-session-jdbc, or spring-boot-starter-session-data-redis with"
                        + " WebFlux. " + SERIALIZABLE + " Sticky sessions also work, until their instance stops."
                        + " With Spring Session, a logout closes only the WebSockets of the STOMP bridge, and an"
                        + " expired session closes none.");
    }

    private boolean hasWebSession() {
        return beans.of(WEB_SESSION_MANAGER)
                .flatMap(manager -> WEB_SESSION_MANAGER.get(manager, "getSessionStore"))
                .flatMap(store -> WEB_SESSIONS.get(store, "getSessions"))
                .anyMatch(sessions -> !((Map<?, ?>) sessions).isEmpty());
    }

    /** A stateless chain may have a login filter too, which issues tokens. It has another repository. */
    private boolean hasSessionLogin() {
        return beans.of(SECURITY_CHAIN)
                .filter(chain -> filters(chain).anyMatch(LOGIN_FILTER::isInstance))
                .flatMap(WebState::filters)
                .flatMap(filter -> CONTEXT_FILTER.field(filter, "securityContextRepository"))
                .anyMatch(contexts -> DEFAULT_CONTEXTS.isInstance(contexts) || SESSION_CONTEXTS.isInstance(contexts));
    }

    private static Stream<Object> filters(Object chain) {
        return SECURITY_CHAIN.get(chain, "getFilters").flatMap(LibraryType::elements);
    }

    Stream<Problem> stompBroker() {
        return adviceIf(
                beans.has(SIMPLE_BROKER) && !beans.has(STOMP_BRIDGE),
                "stomp-broker",
                "The simple STOMP broker is local, so a message misses the WebSocket clients of other instances.",
                "Set barrel.p2p.stomp.enabled=true, or replace enableSimpleBroker with enableStompBrokerRelay.");
    }

    /** The mappings of STOMP and GraphQL are of the same class as that of {@code @EnableWebSocket}. */
    Stream<Problem> socketHandlers() {
        Stream<Object> servlet = Stream.ofNullable(
                        beans.named(SOCKET_MAPPING.className).get("webSocketHandlerMapping"))
                .flatMap(mapping -> SOCKET_MAPPING.get(mapping, "getUrlMap")) // its handler map lacks "/" and "/*"
                .flatMap(WebState::handlers);
        Stream<Object> reactive = beans.of(REACTIVE_MAPPING)
                .flatMap(mapping -> REACTIVE_MAPPING.get(mapping, "getHandlerMap"))
                .flatMap(WebState::handlers)
                .filter(handler -> REACTIVE_SOCKET.isInstance(handler) && !GRAPHQL_SOCKET.isInstance(handler));
        return adviceIf(
                Stream.concat(servlet, reactive).findAny().isPresent(),
                "websocket-handler",
                "A WebSocketHandler knows only the clients of this instance, so a message misses those of the others.",
                FAN_OUT);
    }

    private static Stream<Object> handlers(Object byPath) {
        return LibraryType.elements(((Map<?, ?>) byPath).values());
    }

    Stream<Problem> graphQlSubscriptions() {
        return adviceIf(
                beans.of(GRAPHQL_SOURCE)
                        .flatMap(source -> GRAPHQL_SOURCE.get(source, "schema"))
                        .anyMatch(schema -> GRAPHQL_SCHEMA.is(schema, "isSupportingSubscriptions")),
                "graphql-subscriptions",
                "A GraphQL subscription gets only the events of this instance, unless they come from a shared source.",
                FAN_OUT);
    }

    /** The registry that {@code maximumSessions} creates is not a bean. */
    Stream<Problem> sessionRegistry() {
        return adviceIf(
                beans.has(SESSION_REGISTRY, REACTIVE_SESSION_REGISTRY)
                        || beans.of(SECURITY_CHAIN)
                                .flatMap(WebState::filters)
                                .flatMap(filter -> CONCURRENCY_FILTER.field(filter, "sessionRegistry"))
                                .anyMatch(SESSION_REGISTRY::isInstance),
                "session-registry",
                "Spring Security's session registry is local, so maximumSessions and the expiry of a user's sessions miss"
                        + " those on other instances.",
                "Define a SpringSessionBackedSessionRegistry bean, or its reactive variant. " + SERIALIZABLE);
    }

    /** The default registry is not a bean, and does no harm unless the back channel reads it. */
    Stream<Problem> oidcLogout() {
        Stream<Object> servlet = beans.of(SECURITY_CHAIN)
                .flatMap(WebState::filters)
                .flatMap(filter -> OIDC_FILTER.field(filter, "logoutHandler"))
                .flatMap(either -> OIDC_HANDLERS.field(either, "left"))
                .flatMap(handler -> OIDC_HANDLER.field(handler, "sessionRegistry"));
        Stream<Object> reactive = beans.of(REACTIVE_CHAIN)
                .flatMap(chain -> REACTIVE_CHAIN.field(chain, "filters"))
                .flatMap(LibraryType::elements)
                .flatMap(filter -> REACTIVE_OIDC_FILTER.field(filter, "logoutHandler"))
                .flatMap(either -> REACTIVE_OIDC_HANDLERS.field(either, "left"))
                .flatMap(handler -> REACTIVE_OIDC_HANDLER.field(handler, "sessionRegistry"));
        return adviceIf(
                servlet.anyMatch(OIDC_SESSIONS::isInstance) || reactive.anyMatch(REACTIVE_OIDC_SESSIONS::isInstance),
                "oidc-logout",
                "Spring Security's OIDC session registry is local, so a back-channel logout that reaches another"
                        + " instance leaves the user logged in, even with Spring Session or sticky sessions.",
                "Implement an OidcSessionRegistry bean, or its reactive variant, that keeps its entries in your"
                        + " database. The manual's pitfalls say what else it needs.");
    }

    /** Spring Boot defines the service in memory even if the clients are kept in the session. */
    Stream<Problem> authorizedClients() {
        return adviceIf(
                beans.has(CLIENTS, REACTIVE_CLIENTS)
                        && !beans.has(SESSION_CLIENTS, REACTIVE_SESSION_CLIENTS)
                        && mayHoldTokensOfUsers(),
                "authorized-clients",
                "OAuth 2.0 authorized clients are local, so other instances lack a user's access and refresh tokens.",
                "Define an HttpSessionOAuth2AuthorizedClientRepository bean, or a"
                        + " WebSessionServerOAuth2AuthorizedClientRepository with WebFlux, and use Spring Session. "
                        + SERIALIZABLE);
    }

    /** With other grants, such as client credentials, each instance gets its own token. */
    private boolean mayHoldTokensOfUsers() {
        return !beans.has(REGISTRATIONS, REACTIVE_REGISTRATIONS)
                || Stream.concat(beans.of(REGISTRATIONS), beans.of(REACTIVE_REGISTRATIONS))
                        .flatMap(LibraryType::elements)
                        .flatMap(registration -> REGISTRATION.get(registration, "getAuthorizationGrantType"))
                        .flatMap(grant -> GRANT_TYPE.get(grant, "getValue"))
                        .anyMatch("authorization_code"::equals);
    }

    private static Stream<Problem> adviceIf(boolean found, String subject, String cause, String fix) {
        return found ? Stream.of(ProblemCode.LOCAL_STATE.advice(subject, cause, fix)) : Stream.empty();
    }
}
