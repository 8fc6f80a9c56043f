package org.example.mistakes;

import java.util.concurrent.CompletableFuture;

/** Holds up threads as a socket without a timeout does: an interrupt does not end the wait. */
public final class Gate {

    private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

    public void pass() {
        opened.join();
    }

    public void open() {
        opened.complete(true);
    }
}
