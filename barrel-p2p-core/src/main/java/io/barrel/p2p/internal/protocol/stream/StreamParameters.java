package io.barrel.p2p.internal.protocol.stream;

/**
 * The parameters of a new stream.
 *
 * @param window the receive window of the peer, in bytes; 0 if it is not known yet
 * @param idleMillis after which time without a byte it ends
 * @param lifetimeMillis how long it may last in all
 */
public record StreamParameters(StreamKey key, String tag, int window, long idleMillis, long lifetimeMillis) {

    /** For a stream with an unlimited lifetime. */
    public static final long NO_LIMIT = Long.MAX_VALUE;
}
