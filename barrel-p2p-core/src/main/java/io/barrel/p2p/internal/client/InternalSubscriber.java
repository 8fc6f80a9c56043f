package io.barrel.p2p.internal.client;

import java.util.function.Consumer;

/**
 * Marks a subscriber to events as the node's own. It gets each event before the application's listeners do, on a
 * thread that they cannot hold up. So it must neither block nor call application code.
 *
 * @param <E> the type of the events
 */
public interface InternalSubscriber<E> extends Consumer<E> {}
