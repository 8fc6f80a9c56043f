package io.barrel.p2p.spring.boot.service;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.core.annotation.AliasFor;

/**
 * Offers methods of a bean as a service of this node, until the application begins to stop. {@link P2pClients} call it
 * from any member of the cluster. The annotation belongs on the bean's own class: it is not inherited from an interface
 * or a superclass, and it does not make the class a bean, as {@code @Component} does.
 *
 * <p>Arguments and results are JSON, serialized by the application's {@code JsonMapper} with the declared types of the
 * methods. A method may return a value, nothing, or a {@link java.util.concurrent.CompletionStage}, whose result is the
 * reply. Methods are called on threads of the node and may block. Calls from one node run one at a time, unless
 * {@link #ordered} is false; calls from different nodes run concurrently. If a method returns a
 * {@code CompletionStage}, the next call may start before it completes.
 *
 * <p>Parameter constraints, such as {@code @Valid}, are checked where the application has a Jakarta validator. If a
 * call violates them or cannot be read, or if the method throws, this is logged, and the call fails with
 * {@link io.barrel.p2p.messaging.MessagingFailure#REMOTE_ERROR}. If a bean cannot be a service, startup fails:
 * {@link io.barrel.p2p.spring.boot.method.InvalidMethodException}. Services need Jackson.
 *
 * <p>Aspects and the bean's scope apply; a final method runs without aspects, so startup fails if it needs one for
 * security or a transaction. Constraints may be declared on the interface, the class or both. Adding them in the class
 * requires Hibernate Validator and a class without {@code @Validated}. Of several {@code JsonMapper} beans, one must be
 * {@code @Primary}.
 *
 * <p>An exception reaches the caller as its own type if the interfaces of both sides declare it, or a superclass that
 * belongs to the application; {@code throws Exception} is not enough. Its message and its public fields and getters
 * without {@code @JsonIgnore} are sent, up to 64 KB. The caller uses the constructor whose parameter names match the
 * most fields; one parameter may be the message and one the cause. Compile with {@code -parameters}, or use
 * {@code @JsonProperty}. The cause is the {@link io.barrel.p2p.messaging.RemoteErrorException}, which is thrown instead
 * if the exception cannot be created.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective(ServiceReflectiveProcessor.class)
public @interface P2pService {

    /** Alias for {@link #name}. */
    @AliasFor("name")
    String value() default "";

    /** The service name, which a node can offer only once; {@code ${…}} and {@code #{…}} are resolved at start-up. */
    @AliasFor("value")
    String name() default "";

    /**
     * The interface whose abstract methods are offered. By default the only interface that the class implements, not
     * counting those of Java, Jakarta and Spring. If there is none or more than one, the public methods that the class
     * itself declares are offered, without those of Java, Jakarta and Spring interfaces.
     */
    Class<?> type() default void.class;

    /** Metadata for service look-ups, as {@code "key=value"}. Placeholders in values are resolved as in the name. */
    String[] metadata() default {};

    /**
     * Whether calls from one node run one at a time. If false, they run concurrently, on as many threads as
     * {@code barrel.p2p.messaging.handler-threads} allows. Use that for methods that block, such as those that query a
     * database.
     */
    boolean ordered() default true;
}
