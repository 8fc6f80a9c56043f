package io.barrel.p2p.internal.protocol.stream;

/**
 * The request to open a stream.
 *
 * @param window the receive window of its sender, in bytes
 * @param idleMillis after which time without a byte the stream ends
 */
public record StreamOpenRequest(long id, int window, long idleMillis, String tag) {}
