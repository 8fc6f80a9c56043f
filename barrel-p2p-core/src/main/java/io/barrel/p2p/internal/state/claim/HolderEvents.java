package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.event.NodeEvent;
import java.util.List;
import java.util.stream.Stream;

/** Creates the events that the application gets when the holders of a group's seats change. On the loop. */
public interface HolderEvents {

    /**
     * The events to publish; may be empty.
     *
     * @param before the group as it was
     * @param after the group as it is
     */
    List<? extends NodeEvent> of(String group, GroupView before, GroupView after);

    /** These events, then those of the other. */
    default HolderEvents and(HolderEvents other) {
        return (group, before, after) -> Stream.<NodeEvent>concat(
                        of(group, before, after).stream(), other.of(group, before, after).stream())
                .toList();
    }
}
