package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.internal.base.concurrent.CoalescingTask;
import io.barrel.p2p.internal.io.disk.MembersMarker;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Remembers across a restart whether this node has other members. If fixed lists are its only sources, they may name
 * no other node, and it must then wait until those members dial it. The loop reports changes, and the {@code -disk}
 * thread writes the marker; all mutable state is volatile or atomic.
 */
final class FormerMembers {

    /** The part of the wait after which running members would have dialled, so that the next start need not wait. */
    private static final int WAIT_DIVISOR = 4;

    private final NodeContext context;
    private final boolean existed;
    private final CoalescingTask save;
    private final AtomicBoolean marked;
    private volatile boolean awaited;
    private volatile boolean isStopping;

    /** Reads the marker, and so blocks on the disk. */
    FormerMembers(NodeContext context) {
        this.context = context;
        MembersMarker marker = MembersMarker.in(context.data.path());
        this.existed = marker.exists();
        this.marked = new AtomicBoolean(existed);
        this.awaited = existed;
        this.save = new CoalescingTask(context.threads.disk, () -> marker.set(marked.get()));
    }

    /** Begins the wait. A process that ends within its first part leaves the marker to the next one. */
    void start() {
        if (existed) {
            ClaimConfig claim = context.shared.options(ClaimConfig.class).orElse(ClaimConfig.DEFAULT);
            context.loop.schedule(
                    () -> {
                        if (awaited) {
                            mark(false);
                        }
                    },
                    claim.arrivalTimeout().toMillis() / WAIT_DIVISOR);
        }
    }

    /** Whether the last run had members that this one cannot look up, and no member has come yet. Any thread. */
    boolean areAwaited() {
        return awaited && cannotLookUp();
    }

    /** The number of members has changed, or the node has left. Any thread. */
    void onChanged(boolean hasMembers) {
        awaited &= !hasMembers;
        mark(hasMembers && cannotLookUp());
    }

    /** The marker stays as it is now, although the node is about to leave. Any thread. */
    void onStopping() {
        isStopping = true;
    }

    private void mark(boolean value) {
        if (!isStopping && marked.getAndSet(value) != value) {
            save.submit();
        }
    }

    private boolean cannotLookUp() {
        return context.discovery.hasOnlyFixedLists(context.data.path());
    }
}
