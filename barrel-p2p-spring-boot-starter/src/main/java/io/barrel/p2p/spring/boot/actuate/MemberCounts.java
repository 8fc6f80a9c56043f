package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;

/**
 * How many members the cluster has, this node included; all 0 while it is stopped.
 *
 * @param alive members that are alive
 * @param suspect members that another could not reach and that have not refuted this yet
 * @param dead members that are marked dead
 * @param left members that left the cluster
 */
record MemberCounts(int alive, int suspect, int dead, int left) {

    static MemberCounts of(Roster roster) {
        return new MemberCounts(
                roster.count(MemberStatus.ALIVE),
                roster.count(MemberStatus.SUSPECT),
                roster.count(MemberStatus.DEAD),
                roster.count(MemberStatus.LEFT));
    }
}
