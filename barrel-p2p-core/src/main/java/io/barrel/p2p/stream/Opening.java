package io.barrel.p2p.stream;

/**
 * The request to open a stream.
 *
 * @param window the receive window of its sender, in bytes
 * @param idleMillis after which time without a byte the stream ends
 */
record Opening(long id, int window, long idleMillis, String tag) {}
