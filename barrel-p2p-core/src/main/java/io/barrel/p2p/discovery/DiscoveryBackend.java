package io.barrel.p2p.discovery;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.io.IOException;
import java.util.List;

/**
 * A source of seed nodes (contacts). Called on a thread that may block, by one thread at a time; the caller applies a
 * timeout to the whole look-up, and interrupts a backend that takes longer than 10 s.
 */
public interface DiscoveryBackend {

    /** A short name for logs and configuration, such as {@code file}. */
    String name();

    /**
     * The contacts to try, best first; may include this node itself.
     *
     * @throws IOException if the source could not be read; the chain logs it and asks the next backend
     */
    List<Contact> contacts() throws IOException;

    /**
     * Announces this node, which has started, if the source supports that. Called again when its address changes.
     *
     * @throws IOException if it could not be announced
     */
    default void announce(Peer self) throws IOException {}

    /**
     * Withdraws what {@link #announce} announced. Called when this node leaves or stops.
     *
     * @throws IOException if it could not be withdrawn
     */
    default void withdraw(NodeId self) throws IOException {}
}
