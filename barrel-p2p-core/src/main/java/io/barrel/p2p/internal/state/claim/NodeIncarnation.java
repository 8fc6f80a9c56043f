package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.wire.NodeId;

/** The incarnation of a node that has made a claim. */
record NodeIncarnation(NodeId node, long incarnation) {}
