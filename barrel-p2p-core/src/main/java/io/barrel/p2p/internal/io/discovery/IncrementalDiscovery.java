package io.barrel.p2p.internal.io.discovery;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * A source that reports each contact as soon as it is known, so that a slow name server or file system does not delay
 * the other contacts.
 */
public interface IncrementalDiscovery extends DiscoveryBackend {

    /**
     * Reports the contacts that need no name server, within this call.
     *
     * @throws IOException if the source could not be read
     */
    void report(Consumer<Contact> found) throws IOException;

    /**
     * Reports the others, within this call, which follows {@link #report}.
     *
     * @throws IOException if there are names, and none of them resolves
     */
    void resolve(Consumer<Contact> found) throws IOException;
}
