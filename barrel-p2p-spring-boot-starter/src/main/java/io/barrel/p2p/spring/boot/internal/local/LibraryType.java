package io.barrel.p2p.spring.boot.internal.local;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The types of other libraries that the checks read. They are known by name, so that the starter does not depend on
 * them. If a member is missing, as in a later version, an {@link IllegalStateException} fails the check.
 */
public enum LibraryType {
    JPA_FACTORY("jakarta.persistence.EntityManagerFactory"),
    JPA_FACTORY_BEAN("org.springframework.orm.jpa.AbstractEntityManagerFactoryBean"),
    HIBERNATE_FACTORY_BEAN("org.springframework.orm.jpa.hibernate.LocalSessionFactoryBean"),
    SESSION_FACTORY("org.hibernate.engine.spi.SessionFactoryImplementor"),
    SESSION_FACTORY_OPTIONS("org.hibernate.boot.spi.SessionFactoryOptions"),
    HIBERNATE_CACHE("org.hibernate.cache.spi.CacheImplementor"),
    JCACHE_REGIONS("org.hibernate.cache.jcache.internal.JCacheRegionFactory"),
    MAPPINGS("org.hibernate.metamodel.MappingMetamodel"),
    ENTITY("org.hibernate.persister.entity.EntityPersister"),
    COLLECTION("org.hibernate.persister.collection.CollectionPersister"),
    CACHE_ACCESS("org.hibernate.cache.spi.access.CachedDomainDataAccess"),

    SPRING_SESSION("org.springframework.session.web.http.SessionRepositoryFilter"),
    WEB_SESSION_MANAGER("org.springframework.web.server.session.DefaultWebSessionManager"),
    WEB_SESSIONS("org.springframework.web.server.session.InMemoryWebSessionStore"),
    SIMPLE_BROKER("org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler"),
    STOMP_BRIDGE("io.barrel.p2p.spring.boot.internal.stomp.StompBridge"),
    SOCKET_MAPPING("org.springframework.web.socket.server.support.WebSocketHandlerMapping"),
    REACTIVE_MAPPING("org.springframework.web.reactive.handler.SimpleUrlHandlerMapping"),
    REACTIVE_SOCKET("org.springframework.web.reactive.socket.WebSocketHandler"),
    GRAPHQL_SOCKET("org.springframework.graphql.server.webflux.GraphQlWebSocketHandler"),
    GRAPHQL_SOURCE("org.springframework.graphql.execution.GraphQlSource"),
    GRAPHQL_SCHEMA("graphql.schema.GraphQLSchema"),

    SECURITY_CHAIN("org.springframework.security.web.SecurityFilterChain"),
    REACTIVE_CHAIN("org.springframework.security.web.server.MatcherSecurityWebFilterChain"),
    LOGIN_FILTER("org.springframework.security.web.authentication.AbstractAuthenticationProcessingFilter"),
    CONTEXT_FILTER("org.springframework.security.web.context.SecurityContextHolderFilter"),
    DEFAULT_CONTEXTS("org.springframework.security.web.context.DelegatingSecurityContextRepository"),
    SESSION_CONTEXTS("org.springframework.security.web.context.HttpSessionSecurityContextRepository"),
    CONCURRENCY_FILTER("org.springframework.security.web.session.ConcurrentSessionFilter"),
    SESSION_REGISTRY("org.springframework.security.core.session.SessionRegistryImpl"),
    REACTIVE_SESSION_REGISTRY("org.springframework.security.core.session.InMemoryReactiveSessionRegistry"),

    CLIENTS("org.springframework.security.oauth2.client.InMemoryOAuth2AuthorizedClientService"),
    REACTIVE_CLIENTS("org.springframework.security.oauth2.client.InMemoryReactiveOAuth2AuthorizedClientService"),
    SESSION_CLIENTS("org.springframework.security.oauth2.client.web.HttpSessionOAuth2AuthorizedClientRepository"),
    REACTIVE_SESSION_CLIENTS(
            "org.springframework.security.oauth2.client.web.server.WebSessionServerOAuth2AuthorizedClientRepository"),
    REGISTRATIONS("org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository"),
    REACTIVE_REGISTRATIONS(
            "org.springframework.security.oauth2.client.registration.InMemoryReactiveClientRegistrationRepository"),
    REGISTRATION("org.springframework.security.oauth2.client.registration.ClientRegistration"),
    GRANT_TYPE("org.springframework.security.oauth2.core.AuthorizationGrantType"),

    OIDC_FILTER(
            "org.springframework.security.config.annotation.web.configurers.oauth2.client.OidcBackChannelLogoutFilter"),
    OIDC_HANDLERS(
            "org.springframework.security.config.annotation.web.configurers.oauth2.client.OidcLogoutConfigurer$BackChannelLogoutConfigurer$EitherLogoutHandler"),
    OIDC_HANDLER(
            "org.springframework.security.config.annotation.web.configurers.oauth2.client.OidcBackChannelLogoutHandler"),
    OIDC_SESSIONS("org.springframework.security.oauth2.client.oidc.session.InMemoryOidcSessionRegistry"),
    REACTIVE_OIDC_FILTER("org.springframework.security.config.web.server.OidcBackChannelLogoutWebFilter"),
    REACTIVE_OIDC_HANDLERS(
            "org.springframework.security.config.web.server.ServerHttpSecurity$OidcLogoutSpec$BackChannelLogoutConfigurer$EitherLogoutHandler"),
    REACTIVE_OIDC_HANDLER("org.springframework.security.config.web.server.OidcBackChannelServerLogoutHandler"),
    REACTIVE_OIDC_SESSIONS(
            "org.springframework.security.oauth2.client.oidc.server.session.InMemoryReactiveOidcSessionRegistry"),

    SHEDLOCK("net.javacrumbs.shedlock.spring.aop.LockConfigurationExtractorConfiguration"),
    QUARTZ_FACTORY_BEAN("org.springframework.scheduling.quartz.SchedulerFactoryBean"),
    QUARTZ("org.quartz.Scheduler"),
    QUARTZ_METADATA("org.quartz.SchedulerMetaData"),
    MODULITH_EVENTS("org.springframework.modulith.events.support.PersistentApplicationEventMulticaster");

    final String className;

    LibraryType(String className) {
        this.className = className;
    }

    /** The beans of this type, which are created if necessary. Empty if the library is missing. */
    public Stream<?> beans(ApplicationContext context) {
        ClassLoader loader = context.getClassLoader();
        return ClassUtils.isPresent(className, loader)
                ? context.getBeansOfType(ClassUtils.resolveClassName(className, loader)).values().stream()
                : Stream.empty();
    }

    boolean isInstance(@Nullable Object object) {
        return object != null && Singletons.supertype(object, className) != null;
    }

    /** Calls a public getter. Empty if the object is not of this type, or the result is null. */
    public Stream<Object> get(Object object, String getter) {
        Class<?> type = Singletons.supertype(object, className);
        return type == null
                ? Stream.empty()
                : Stream.ofNullable(ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, getter), object));
    }

    boolean is(Object object, String getter) {
        return get(object, getter).anyMatch(Boolean.TRUE::equals);
    }

    /** What a public method of an object of this type passes to a consumer. */
    Stream<Object> collect(Object object, String method) {
        Class<?> type = Objects.requireNonNull(Singletons.supertype(object, className));
        Stream.Builder<Object> all = Stream.builder();
        ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, method, Consumer.class), object, all);
        return all.build();
    }

    /** As {@link #get}, for a field that has no getter. */
    Stream<Object> field(Object object, String name) {
        Class<?> type = Singletons.supertype(object, className);
        if (type == null) {
            return Stream.empty();
        }
        Field field = ReflectionUtils.findField(type, name);
        if (field == null || !field.trySetAccessible()) {
            throw new IllegalStateException("Cannot read " + className + "." + name);
        }
        return Stream.ofNullable(ReflectionUtils.getField(field, object));
    }

    /** The elements of an {@link Iterable}. */
    public static Stream<Object> elements(Object iterable) {
        return StreamSupport.stream(((Iterable<?>) iterable).spliterator(), false)
                .map(Object.class::cast);
    }
}
