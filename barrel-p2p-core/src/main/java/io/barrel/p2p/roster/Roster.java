package io.barrel.p2p.roster;

import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The member list: the members of the cluster, and which of them are alive. Thread-safe; no method blocks. Member
 * events report changes.
 */
public interface Roster {

    /** All known members, this node included, by name; without those gone for longer than the retention. */
    List<Member> members();

    /** How many members have that status. */
    int count(MemberStatus status);

    /** One member; empty if no member has that name. */
    Optional<Member> member(NodeId node);

    /** The last 256 suspicions, newest first. */
    List<Suspicion> suspicions();
}
