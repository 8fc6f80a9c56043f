package io.barrel.p2p.internal.protocol.replica;

/** The result of trying all contacts, when none has led to an unknown node. */
public enum ContactSearchResult {
    /**
     * There is no contact, and no other node is about to dial this one: it has never met one, or its shared discovery
     * directory or table lists none.
     */
    ALONE,
    /** There is no contact, according to authoritative sources. This node may be the contact of its former peers. */
    NO_CONTACT,
    /** The contacts do not respond or refuse this node, or their sources cannot rule out that there is one. */
    UNANSWERED
}
