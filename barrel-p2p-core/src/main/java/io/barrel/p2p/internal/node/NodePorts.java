package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.state.revocation.RevocationRegistry;
import io.barrel.p2p.membership.Proximity;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * What a node needs from its surroundings. On the loop.
 *
 * @param proximity how far linked peers are
 * @param links its links
 * @param revocations the revocations of this node, to which new ones are added
 * @param handles whether the application handles messages to an address
 * @param wallMillis milliseconds since 1970; may step
 * @param membershipRandom randomness of HyParView
 * @param random randomness of everything else; makes ids of broadcasts, which must not be predictable
 * @param memory for messages
 * @param start what decides whether the node may start without its cluster
 */
public record NodePorts(
        Proximity proximity,
        NodeLinks links,
        RevocationRegistry revocations,
        Predicate<String> handles,
        LongSupplier wallMillis,
        RandomGenerator membershipRandom,
        RandomGenerator random,
        NodeMemory memory,
        StartConditions start) {}
