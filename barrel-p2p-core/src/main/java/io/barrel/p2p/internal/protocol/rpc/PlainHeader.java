package io.barrel.p2p.internal.protocol.rpc;

/**
 * The header of most messages: without context, reason and detail.
 *
 * @param kind its number in {@code messaging.proto}, which may be unknown here
 */
record PlainHeader(
        int kind,
        boolean caller,
        String address,
        int epoch,
        long number,
        long request,
        long received,
        long consumed,
        int timeout,
        int depth,
        long behind) {}
