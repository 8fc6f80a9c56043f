package io.barrel.p2p.replica;

/** What a node knows when it has tried all its contacts, and none has led to a node that it did not know. */
public enum ContactsResult {
    /**
     * There is no contact, and no other node is about to dial this one: it has never met one, or its shared discovery
     * directory lists none.
     */
    ALONE,
    /** There is no contact, according to sources that can tell. This node may be the contact of its former peers. */
    NO_CONTACT,
    /** The contacts are silent, or their sources cannot tell that there is none. */
    UNANSWERED,
    /** A contact has refused this node or was refused by it, so another node runs. */
    REFUSED,
    /**
     * This node has neighbours, but at least as many contacts have refused it as it knows living members, itself included. The
     * cluster is probably on their side.
     */
    OUTNUMBERED
}
