package io.barrel.p2p.internal.state.map;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;

/**
 * The value of a key. Times are in milliseconds since 1970.
 *
 * @param bytes what the application wrote
 * @param expiresAt when the value expires; 0 for never
 * @param forgottenFrom when all nodes replace it by a tombstone; 0 for never. Earlier releases set it after the expiry
 * @param incarnation the incarnation of the writer with which the value ends; 0 if it does not depend on that
 */
public record MapValue(ByteString bytes, long expiresAt, long forgottenFrom, long incarnation) {}
