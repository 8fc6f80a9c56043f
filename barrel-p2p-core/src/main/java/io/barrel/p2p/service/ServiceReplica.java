package io.barrel.p2p.service;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.ServiceDown;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.event.ServiceUnregistered;
import io.barrel.p2p.event.ServiceUpdated;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.LastResult;
import io.barrel.p2p.replica.OwnedEntry;
import io.barrel.p2p.replica.OwnedPart;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEnvelope;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.shaded.protobuf.ByteString;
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
 * The services of the cluster, as one node holds them (docs/protocol.md, Services): each member writes what it offers. What
 * is shown depends on the roster: the services of a dead member are hidden, not removed, and are back when the member is.
 * {@link #view} is for any thread.
 */
public final class ServiceReplica extends OwnedPart {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:services";

    /** When a member changes, this many of its services are updated before the loop yields: about a millisecond. */
    static final int PORTION = 128;

    /**
     * Time between two batches, in milliseconds. The loop does not read from the network while a task is due at once.
     */
    static final long PAUSE = 1;

    private final ServiceView view;
    private final LastResult<OwnedEntry, ServiceEntry> read = new LastResult<>(ServiceCodec::read);
    private final Map<NodeId, Set<String>> byOwner = new HashMap<>();

    /** Services to update, because their member has changed. */
    private final Set<Offered> stale = new LinkedHashSet<>();

    private record Offered(String service, NodeId node) {}

    /** A registry without services. */
    public ServiceReplica(
            ReplicaConfig config, PartPorts ports, Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects) {
        super(NAME, config, ports, effects);
        this.view = new ServiceView(ports.self());
    }

    /** The services that are offered. Any thread. */
    public ServiceView view() {
        return view;
    }

    @Override
    protected void check(OwnedEntry entry) {
        read.of(entry);
    }

    @Override
    protected Answer carryOut(Command command) {
        if (command instanceof ServiceCommand.Offer offer) {
            if (!hasRoomFor(offer.service())) {
                return Answer.full("the cluster has as many services as it takes");
            }
            offer(offer.service(), offer.metadata());
        } else if (command instanceof ServiceCommand.Withdraw withdraw) {
            if (isOffered(withdraw.service())) {
                say(withdraw.service(), null);
            }
        } else {
            throw new UnhandledCaseException(command);
        }
        return Answer.DONE;
    }

    private void offer(String service, Map<String, String> metadata) {
        OwnedEntry said = said(service, ports().self());
        if (said == null || said.value() == null) {
            say(service, ServiceCodec.value(metadata, ports().wallMillis().getAsLong()));
            return;
        }
        ServiceEntry before = ServiceCodec.read(said);
        if (!metadata.equals(before.metadata())) {
            say(service, ServiceCodec.value(metadata, before.since()));
        }
    }

    private boolean isOffered(String service) {
        OwnedEntry said = said(service, ports().self());
        return said != null && said.value() != null;
    }

    /** The wall clock may have been ahead when it was first published. */
    @Override
    protected ByteString again(String service, ByteString value) {
        ServiceEntry entry = ServiceCodec.read(new OwnedEntry(service, ports().self(), 0, 0, value));
        return ServiceCodec.value(
                entry.metadata(), Math.min(entry.since(), ports().wallMillis().getAsLong()));
    }

    @Override
    protected void heard(PartInput input) {
        if (input instanceof PartInput.MemberChanged changed) {
            byOwner.getOrDefault(changed.node(), Set.of())
                    .forEach(service -> stale.add(new Offered(service, changed.node())));
        }
        showStale();
    }

    /** Refreshes one batch. The rest follows with the next inputs, one of which is scheduled here. */
    private void showStale() {
        Iterator<Offered> next = stale.iterator();
        for (int shown = 0; shown < PORTION && next.hasNext(); shown++) {
            Offered offered = next.next();
            next.remove();
            show(offered.service(), offered.node(), said(offered.service(), offered.node()));
        }
        if (!stale.isEmpty()) {
            want(new PartOutput.Wake(PAUSE));
        }
    }

    @Override
    protected void changed(OwnedEntry entry, boolean forgotten) {
        if (forgotten) {
            forget(entry.name(), entry.owner());
        } else {
            byOwner.computeIfAbsent(entry.owner(), node -> new HashSet<>()).add(entry.name());
        }
        show(entry.name(), entry.owner(), forgotten ? null : entry);
    }

    private void forget(String service, NodeId node) {
        Set<String> services = byOwner.get(node);
        if (services != null && services.remove(service) && services.isEmpty()) {
            byOwner.remove(node);
        }
    }

    /** Updates what is shown of a service of a node from its entry, null if there is none, and the roster. */
    private void show(String service, NodeId node, @Nullable OwnedEntry held) {
        ServiceInstance before = view.find(service, node);
        Standing standing = standing(node);
        boolean present =
                standing != null && held != null && standing.present() && isOfLife(held, standing.incarnation());
        if (held != null && present && held.value() != null) {
            ServiceEntry entry = read.of(held);
            ServiceInstance after =
                    new ServiceInstance(service, node, entry.metadata(), Instant.ofEpochMilli(entry.since()));
            if (!after.equals(before)) {
                view.show(service, node, after);
                emit(before == null ? new ServiceRegistered(service, node) : new ServiceUpdated(service, node));
            }
        } else if (before != null) {
            view.show(service, node, null);
            emit(present ? new ServiceUnregistered(service, node) : new ServiceDown(service, node));
        }
    }
}
