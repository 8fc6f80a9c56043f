package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.CompletableFuture;

/** A future that the node gives to the application. The stages derived from it are of this class too. */
public class NodeFuture<T> extends CompletableFuture<T> {

    /** A future that is not complete. */
    public NodeFuture() {}

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new NodeFuture<>();
    }
}
