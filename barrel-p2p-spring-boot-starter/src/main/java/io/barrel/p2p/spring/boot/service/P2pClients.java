package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.service.InstanceChoice;
import java.time.Duration;

/**
 * Creates clients of services, such as {@link P2pService} beans. A client implements an interface by calling a service
 * on any member. This object and its clients are thread-safe. Creating a client sends nothing.
 *
 * <p>What a method of the interface does depends on its return type:
 *
 * <ul>
 *   <li>{@link java.util.concurrent.CompletionStage} or {@link java.util.concurrent.CompletableFuture}: returns at
 *       once; completes with the result, or fails as below. Cancelling it cancels the call on the other node.
 *   <li>Any other type, including {@code void}: blocks until the service's method has ended. If the thread is
 *       interrupted, the method throws {@link java.util.concurrent.CancellationException} and the thread stays
 *       interrupted.
 *   <li>{@code void} with {@link P2pOneWay}: sends a one-way message, and returns at once.
 *   <li>A {@code default} method runs locally, and may call the other methods.
 * </ul>
 *
 * <p>A call fails with {@link io.barrel.p2p.service.NoSuchServiceException},
 * {@link io.barrel.p2p.messaging.MessagingException}, or, if the reply does not fit the return type,
 * {@code tools.jackson.core.JacksonException}. If an argument cannot be serialized, the method throws that at once. An
 * exception that the method declares is thrown as the service has thrown it, under the conditions that
 * {@link P2pService} names. Any other becomes a {@link io.barrel.p2p.messaging.RemoteErrorException} with the name of
 * its class, as does a call that the service cannot read. So do exceptions that the client cannot create, such as
 * Spring's {@code ResponseStatusException}, or {@code DuplicateKeyException} under {@code throws DataAccessException},
 * and those that only {@code throws Exception} covers.
 *
 * <p>A call that was certainly not handled is retried on another instance. With {@link P2pIdempotent} on the method,
 * this also happens if it may have been handled: see {@link io.barrel.p2p.service.ServiceRegistry#callRepeatable}.
 */
public interface P2pClients {

    /**
     * Creates a client that calls the instance on this node, or else the nearest one to which this node has a link,
     * with the timeout {@code barrel.p2p.service.timeout}. See {@link io.barrel.p2p.service.ServiceRegistry#whereis}.
     *
     * @param type an interface
     * @param service the name of the service
     * @throws io.barrel.p2p.spring.boot.method.InvalidMethodException if a method of the interface cannot be called
     * @throws IllegalArgumentException if a service cannot have that name
     */
    <T> T client(Class<T> type, String service);

    /**
     * Creates a client with its own timeout and choice of the instance.
     *
     * @param type an interface
     * @param service the name of the service
     * @param timeout how long to wait for a result, 1 ms to {@link io.barrel.p2p.messaging.Messaging#MAX_TIMEOUT}
     * @param choice which instance is called; {@link P2pOneWay} methods ignore it
     * @throws io.barrel.p2p.spring.boot.method.InvalidMethodException if a method of the interface cannot be called
     * @throws IllegalArgumentException if a service cannot have that name, or the timeout is out of bounds
     */
    <T> T client(Class<T> type, String service, Duration timeout, InstanceChoice choice);
}
