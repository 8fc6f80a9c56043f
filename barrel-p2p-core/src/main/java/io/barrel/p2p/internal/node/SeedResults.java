package io.barrel.p2p.internal.node;

import java.util.List;

/**
 * What a search has shown about the seed nodes that are no members. The lists are bounded, so they may omit some.
 *
 * @param silent those that have an address, and did not answer
 * @param refusing those that refuse this node or answer under another name, each with the reason
 * @param hasOthers whether this node has a seed node other than itself
 * @param listsSelf whether it is among its own seed nodes
 * @param isFirst whether it is the first of the static seed nodes
 */
public record SeedResults(
        List<String> silent, List<String> refusing, boolean hasOthers, boolean listsSelf, boolean isFirst) {

    /** The results of a node without seed nodes. */
    public static final SeedResults NONE = new SeedResults(List.of(), List.of(), false, false, false);
}
