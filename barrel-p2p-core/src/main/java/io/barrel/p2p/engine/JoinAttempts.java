package io.barrel.p2p.engine;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The results of the contacts that a node without neighbours tried last. A node with neighbours has them too while it
 * has never been synchronized, and at least as many contacts refuse it as it knows live members.
 *
 * @param contacts how many there were to try, without this node itself
 * @param refused how many of them answered, and refused this node or were refused by it
 * @param reasons why this node did not join through a contact, or why a discovery backend failed, by the text of the
 *     contact or backend; of many contacts the first 8
 * @param first whether this node is the first of its cluster: DNS, or a discovery backend of the application, has
 *     listed it and no other node for 30 s. It stays true while later nodes start, until this one has a neighbour
 */
public record JoinAttempts(int contacts, int refused, Map<String, String> reasons, boolean first) {

    /** Before the first attempt, or for a node that has joined. */
    public static final JoinAttempts NONE = new JoinAttempts(0, 0, Map.of(), false);

    /** Copies the reasons and keeps their order. */
    public JoinAttempts {
        reasons = Collections.unmodifiableMap(new LinkedHashMap<>(reasons));
    }
}
