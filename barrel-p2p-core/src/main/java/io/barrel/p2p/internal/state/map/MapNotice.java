package io.barrel.p2p.internal.state.map;

import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.Map;
import java.util.Set;

/** Keys whose values have changed, by the names of their maps, in the order of their first change. */
public record MapNotice(Map<String, Set<ByteString>> changed) implements StateNotice {}
