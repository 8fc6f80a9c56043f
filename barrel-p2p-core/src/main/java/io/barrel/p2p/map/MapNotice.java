package io.barrel.p2p.map;

import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.Map;
import java.util.Set;

/** Keys whose values have changed, by the names of their maps. */
record MapNotice(Map<String, Set<ByteString>> changed) implements PartNotice {}
