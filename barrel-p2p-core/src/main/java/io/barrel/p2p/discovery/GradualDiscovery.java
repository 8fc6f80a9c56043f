package io.barrel.p2p.discovery;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.io.discovery.IncrementalDiscovery;
import java.io.IOException;
import java.util.function.Consumer;

/** The superclass of the built-in backends. By default a backend has no DNS names to resolve. */
abstract class GradualDiscovery implements IncrementalDiscovery {

    /**
     * Not API.
     *
     * @hidden
     */
    @Override
    @InternalApi
    public void resolve(Consumer<Contact> found) throws IOException {}
}
