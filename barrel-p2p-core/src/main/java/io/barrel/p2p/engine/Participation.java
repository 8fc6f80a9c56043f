package io.barrel.p2p.engine;

import io.barrel.p2p.contacts.AnnouncementUpkeep;
import io.barrel.p2p.contacts.ContactFinder;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.membership.JoinException;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Handles explicit join and leave requests of a running node. Any thread; every future completes. */
final class Participation {

    /** How many joins and leaves may be in flight. */
    private static final int MOST = 64;

    private final NodeId self;
    private final Overlay overlay;
    private final AnnouncementUpkeep announcement;
    private final Requests requests;
    private final Limit limit = new Limit("joins and leaves", MOST);

    Participation(NodeId self, Overlay overlay, AnnouncementUpkeep announcement, Requests requests) {
        this.self = self;
        this.overlay = overlay;
        this.announcement = announcement;
        this.requests = requests;
    }

    CompletableFuture<Views> join(ContactSpec contact) {
        StaticDiscovery source = new StaticDiscovery(List.of(contact));
        if (hasLeft()) {
            announcement.resume();
        }
        ContactFinder.Source named = found -> {
            source.contacts().forEach(found);
            return Map.of();
        };
        return request("join", joining -> overlay.contacts().join(named, contact.toString(), joining));
    }

    /**
     * Leaves the overlay and withdraws the endpoint that discovery published.
     *
     * @param boundMillis how long to wait until members know of it
     */
    CompletableFuture<Views> leave(long boundMillis) {
        announcement.withdraw();
        return request("leave", leaving -> overlay.leave(boundMillis, leaving));
    }

    boolean hasLeft() {
        return overlay.display().state().node() == NodeState.LEFT;
    }

    private CompletableFuture<Views> request(String what, Consumer<Request<Views>> begin) {
        return requests.submit(
                limit,
                0,
                Request.Task.of(
                        begin,
                        full -> new JoinException(self + " cannot " + what + ": " + full + ", try again later"),
                        () -> new JoinException(self + " stopped: start it before it joins or leaves")));
    }
}
