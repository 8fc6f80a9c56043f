package io.barrel.p2p.stream;

import java.util.function.Consumer;

/** Handles the streams that other nodes open. Called on an executor of the node, for several streams concurrently. */
@FunctionalInterface
public interface StreamHandler {

    /**
     * Reads and writes a stream, and may block for as long as it lasts. When this method returns, the stream is
     * {@linkplain PeerStream#finish finished} and {@linkplain PeerStream#close closed}.
     *
     * @throws Exception logged as a warning, and resets the stream with {@link PeerStream#FAILED}. A {@link
     *     StreamException}, which says that the stream has ended already, is logged at debug level
     */
    void onStream(PeerStream stream) throws Exception;

    /** Whether the stream stays open when {@link #onStream} returns. Always the same for a handler. */
    default boolean isAsynchronous() {
        return false;
    }

    /**
     * A handler that returns at once and continues with the stream on other threads. It must close the stream itself.
     */
    static StreamHandler asynchronous(Consumer<PeerStream> handler) {
        return new StreamHandler() {
            @Override
            public void onStream(PeerStream stream) {
                handler.accept(stream);
            }

            @Override
            public boolean isAsynchronous() {
                return true;
            }
        };
    }
}
