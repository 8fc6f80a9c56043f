package io.barrel.p2p.internal.client;

import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The pins of a node that may be started and stopped. Safe for use by any thread. */
public final class TrustStoreClient implements TrustStore {

    private final Supplier<TrustStore> running;

    /** The pins of the running node. If none runs, the supplier throws, and so does each method. */
    public TrustStoreClient(Supplier<TrustStore> running) {
        this.running = running;
    }

    @Override
    public Optional<Pin> find(NodeId node) {
        return running.get().find(node);
    }

    @Override
    public List<Pin> pins() {
        return running.get().pins();
    }

    @Override
    public Pin pin(NodeId node, PublicKey publicKey, Pin.Source source) {
        return running.get().pin(node, publicKey, source);
    }

    @Override
    public boolean remove(NodeId node) {
        return running.get().remove(node);
    }

    @Override
    public void seen(NodeId node) {
        running.get().seen(node);
    }
}
