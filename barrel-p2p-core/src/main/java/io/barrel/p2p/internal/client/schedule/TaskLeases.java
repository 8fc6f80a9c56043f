package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.client.lease.LeaseKeeper;
import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.internal.state.job.ScheduleCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the lease of a job or a topic of reminders while the scheduler wants it or a run is in progress, and interrupts
 * the runs if it is lost. A lease has the name of its group of claims.
 *
 * <p>The loop, the {@code -jobs} threads and the thread that stops the node call it; its monitor guards all its state.
 */
final class TaskLeases {

    private final Leases leases;
    private final Consumer<ScheduleCommand> scheduler;
    private final Consumer<String> interrupt;
    private final Map<String, TaskLease> groups = new HashMap<>();

    /**
     * What one run needs of its lease.
     *
     * @param gate runs the step that begins it, now or later
     * @param onAbandoned called if it ignores its interrupt, and others are to go on without it
     */
    record RunLease(Executor gate, BooleanSupplier isHeld, Runnable release, Runnable onAbandoned) {
        static final RunLease NONE = new RunLease(Runnable::run, () -> true, () -> {}, () -> {});
    }

    /** Creates a registry; {@code interrupt} interrupts the runs of a group. */
    TaskLeases(Leases leases, Consumer<ScheduleCommand> scheduler, Consumer<String> interrupt) {
        this.leases = leases;
        this.scheduler = scheduler;
        this.interrupt = interrupt;
    }

    synchronized void onWanted(String group, boolean wanted) {
        TaskLease lease = groups.computeIfAbsent(group, TaskLease::new);
        lease.wanted = wanted;
        lease.update();
        if (wanted && isHeld(group)) {
            scheduler.accept(new ScheduleCommand.Leased(group, true));
        }
    }

    private boolean isHeld(String group) {
        TaskLease lease = groups.get(group);
        return lease != null && lease.keeper != null && lease.keeper.isHeld();
    }

    /** Keeps the lease for a run, if that is exclusive or all work is leased. */
    synchronized RunLease retain(String group, boolean exclusive) {
        if (!exclusive && !leases.config().always()) {
            return RunLease.NONE;
        }
        TaskLease lease = groups.computeIfAbsent(group, TaskLease::new);
        lease.runs++;
        LeaseKeeper keeper = lease.keeper;
        AtomicBoolean released = new AtomicBoolean();
        Runnable release = () -> {
            if (released.compareAndSet(false, true)) {
                lease.onRunEnded();
            }
        };
        // Only a job that asks for it stops in the whole cluster rather than overlap with a run that hangs.
        return new RunLease(
                keeper == null ? Runnable::run : keeper::afterStored,
                () -> keeper != null && keeper.isHeld(),
                release,
                exclusive ? () -> {} : release);
    }

    /** The node stops: releases the leases without a run, and each of the others when its run has ended. */
    synchronized void releaseIdle() {
        List.copyOf(groups.keySet()).forEach(group -> onWanted(group, false));
    }

    /** The node has stopped, and has closed all leases. */
    synchronized void onStopped() {
        groups.values().forEach(lease -> lease.keeper = null);
        releaseIdle();
    }

    private final class TaskLease implements LeaseKeeper.Listener {

        private final String group;
        private boolean wanted;
        private int runs;
        private @Nullable LeaseKeeper keeper;

        TaskLease(String group) {
            this.group = group;
        }

        void update() {
            if (wanted || runs > 0) {
                keeper = keeper == null ? leases.keep(group, 1, this) : keeper;
                return;
            }
            groups.remove(group);
            if (keeper != null) {
                keeper.close();
                keeper = null;
                scheduler.accept(new ScheduleCommand.Leased(group, false));
            }
        }

        void onRunEnded() {
            synchronized (TaskLeases.this) {
                runs--;
                update();
            }
        }

        @Override
        public void onAcquired(long term) {
            synchronized (TaskLeases.this) {
                scheduler.accept(new ScheduleCommand.Leased(group, isHeld(group)));
            }
        }

        @Override
        public void onLost() {
            synchronized (TaskLeases.this) {
                if (keeper != null) {
                    keeper = null;
                    scheduler.accept(new ScheduleCommand.Leased(group, false));
                    interrupt.accept(group);
                    update();
                }
            }
        }

        @Override
        public void onUnreachable() {
            leases.giveWay(group);
        }
    }
}
