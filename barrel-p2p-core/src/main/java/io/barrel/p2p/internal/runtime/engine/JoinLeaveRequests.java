package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.runtime.join.ContactFinder;
import io.barrel.p2p.internal.runtime.join.DiscoveryAnnouncer;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.membership.JoinException;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Handles explicit join and leave requests of a running node. Any thread; every future completes. */
final class JoinLeaveRequests {

    /** How many joins and leaves may be in flight. */
    private static final int MAX_PENDING = 64;

    private final NodeId self;
    private final NodeDriver driver;
    private final DiscoveryAnnouncer announcement;
    private final LoopCallQueue requests;
    private final InFlightLimit limit = new InFlightLimit("joins and leaves", MAX_PENDING);

    JoinLeaveRequests(NodeId self, NodeDriver driver, DiscoveryAnnouncer announcement, LoopCallQueue requests) {
        this.self = self;
        this.driver = driver;
        this.announcement = announcement;
        this.requests = requests;
    }

    CompletableFuture<Views> join(ContactSpec contact) {
        StaticDiscovery source = new StaticDiscovery(List.of(contact));
        boolean resumed = hasLeft();
        if (resumed) {
            announcement.resume();
        }
        ContactFinder.Source named = found -> {
            source.contacts().forEach(found);
            return Map.of();
        };
        return request("join", joining -> {
            // A leave may have been queued before this join.
            if (!resumed && hasLeft()) {
                announcement.resume();
            }
            driver.contacts().join(named, contact.toString(), joining);
        });
    }

    private boolean hasLeft() {
        return driver.publisher().state().node() == NodeState.LEFT;
    }

    /**
     * Leaves the overlay and withdraws the endpoint that discovery published.
     *
     * @param timeoutMillis how long to wait until members know of it
     */
    CompletableFuture<Views> leave(long timeoutMillis) {
        announcement.withdraw();
        return request("leave", leaving -> driver.leave(timeoutMillis, leaving));
    }

    private CompletableFuture<Views> request(String what, Consumer<LoopCall<Views>> begin) {
        return requests.submit(
                limit,
                0,
                LoopCall.Task.of(
                        begin,
                        full -> new JoinException(self + " cannot " + what + ": " + full + ", try again later"),
                        () -> new JoinException(self + " stopped: start it before it joins or leaves")));
    }
}
