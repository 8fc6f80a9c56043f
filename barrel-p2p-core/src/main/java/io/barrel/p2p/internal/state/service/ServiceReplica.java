package io.barrel.p2p.internal.state.service;

import io.barrel.p2p.event.ServiceDown;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.event.ServiceUnregistered;
import io.barrel.p2p.event.ServiceUpdated;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.CapacityLimit;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.MemoizedFunction;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.OwnedState;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The services of the cluster, as one node holds them (docs/contributing/protocol.md, Services): each member writes
 * what it offers. What is shown depends on the roster: the services of a dead member are hidden, not removed, and are
 * back when the member is. {@link #view} is for any thread.
 */
public final class ServiceReplica extends OwnedState {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:services";

    /** When a member changes, this many of its services are updated before the loop yields: about a millisecond. */
    static final int BATCH_SIZE = 128;

    /**
     * Time between two batches, in milliseconds. The loop does not read from the network while a task is due at once.
     */
    static final long BATCH_DELAY_MILLIS = 1;

    private final ServiceView view;
    private final MemoizedFunction<OwnedEntry, ServiceEntry> read = new MemoizedFunction<>(ServiceCodec::read);
    private final Map<NodeId, Set<String>> byOwner = new HashMap<>();

    /** Services to update, because their member has changed. */
    private final Set<Offered> stale = new LinkedHashSet<>();

    private record Offered(String service, NodeId node) {}

    /** A registry without services. */
    public ServiceReplica(
            ReplicaConfig config, StatePorts ports, Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        super(NAME, config, ports, effects);
        this.view = new ServiceView(ports.self());
    }

    /** The services that are offered. Any thread. */
    public ServiceView view() {
        return view;
    }

    @Override
    protected void check(OwnedEntry entry) {
        read.apply(entry);
    }

    @Override
    protected CommandResult apply(StateCommand command) {
        if (command instanceof ServiceCommand.Offer offer) {
            if (!hasCapacityFor(offer.service())) {
                return CommandResult.full(
                        "the cluster has the maximum number of services", CapacityLimit.untilRestart("services"));
            }
            offer(offer.service(), offer.metadata());
        } else if (command instanceof ServiceCommand.Withdraw withdraw) {
            if (isOffered(withdraw.service())) {
                publish(withdraw.service(), null);
            }
        } else {
            throw new UnhandledCaseException(command);
        }
        return CommandResult.DONE;
    }

    private void offer(String service, Map<String, String> metadata) {
        OwnedEntry published = entryOf(service, ports().self());
        if (published == null || published.value() == null) {
            publish(service, ServiceCodec.value(metadata, ports().wallMillis().getAsLong()));
            return;
        }
        ServiceEntry before = ServiceCodec.read(published);
        if (!metadata.equals(before.metadata())) {
            publish(service, ServiceCodec.value(metadata, before.since()));
        }
    }

    private boolean isOffered(String service) {
        OwnedEntry published = entryOf(service, ports().self());
        return published != null && published.value() != null;
    }

    /** The wall clock may have been ahead when it was first published. */
    @Override
    protected ByteString valueToRepublish(String service, ByteString value) {
        ServiceEntry entry = ServiceCodec.read(new OwnedEntry(service, ports().self(), 0, 0, value));
        return ServiceCodec.value(
                entry.metadata(), Math.min(entry.since(), ports().wallMillis().getAsLong()));
    }

    @Override
    protected void onInput(StateInput input) {
        if (input instanceof StateInput.MemberChanged changed) {
            byOwner.getOrDefault(changed.node(), Set.of())
                    .forEach(service -> stale.add(new Offered(service, changed.node())));
        }
        refreshStale();
    }

    /** Refreshes one batch. The rest follows with the next inputs, one of which is scheduled here. */
    private void refreshStale() {
        Iterator<Offered> next = stale.iterator();
        for (int refreshed = 0; refreshed < BATCH_SIZE && next.hasNext(); refreshed++) {
            Offered offered = next.next();
            next.remove();
            updateView(offered.service(), offered.node(), entryOf(offered.service(), offered.node()));
        }
        if (!stale.isEmpty()) {
            output(new StateOutput.ScheduleWakeUp(BATCH_DELAY_MILLIS));
        }
    }

    @Override
    protected void onChanged(OwnedEntry entry, boolean forgotten) {
        if (forgotten) {
            forget(entry.name(), entry.owner());
        } else {
            byOwner.computeIfAbsent(entry.owner(), node -> new HashSet<>()).add(entry.name());
        }
        updateView(entry.name(), entry.owner(), forgotten ? null : entry);
    }

    private void forget(String service, NodeId node) {
        Set<String> services = byOwner.get(node);
        if (services != null && services.remove(service) && services.isEmpty()) {
            byOwner.remove(node);
        }
    }

    /** Updates what is shown of a service of a node from its entry, null if there is none, and the roster. */
    private void updateView(String service, NodeId node, @Nullable OwnedEntry held) {
        ServiceInstance before = view.find(service, node);
        MemberLiveness liveness = liveness(node);
        boolean present =
                liveness != null && held != null && liveness.present() && isOfIncarnation(held, liveness.incarnation());
        if (held != null && present && held.value() != null) {
            ServiceEntry entry = read.apply(held);
            ServiceInstance after =
                    new ServiceInstance(service, node, entry.metadata(), Instant.ofEpochMilli(entry.since()));
            if (!after.equals(before)) {
                view.put(service, node, after);
                emit(before == null ? new ServiceRegistered(service, node) : new ServiceUpdated(service, node));
            }
        } else if (before != null) {
            view.put(service, node, null);
            emit(present ? new ServiceUnregistered(service, node) : new ServiceDown(service, node));
        }
    }
}
