package io.barrel.p2p.engine;

import io.barrel.p2p.access.Barrier;
import io.barrel.p2p.access.Clocks;
import io.barrel.p2p.access.Refusals;
import io.barrel.p2p.access.Revoking;
import io.barrel.p2p.contacts.ContactFinder;
import io.barrel.p2p.contacts.OverlayContacts;
import io.barrel.p2p.delivery.ApplicationMessages;
import io.barrel.p2p.delivery.ApplicationStreams;
import io.barrel.p2p.delivery.Commands;
import io.barrel.p2p.delivery.MessagingParts;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.gossip.GossipOutput;
import io.barrel.p2p.links.ChannelGc;
import io.barrel.p2p.links.LinkRenewal;
import io.barrel.p2p.links.LinkView;
import io.barrel.p2p.links.Probes;
import io.barrel.p2p.links.RelayedLinks;
import io.barrel.p2p.links.WatchedLinks;
import io.barrel.p2p.loop.NodeTimers;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.machine.ProtocolInput;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.ProtocolTimer;
import io.barrel.p2p.membership.MembershipInput;
import io.barrel.p2p.membership.MembershipInput.Loss;
import io.barrel.p2p.membership.MembershipOutput;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.messaging.ExchangeOutput;
import io.barrel.p2p.messaging.Handlers;
import io.barrel.p2p.node.NodeFrames;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.node.NodeMachine;
import io.barrel.p2p.node.NodeOutput;
import io.barrel.p2p.node.NodePorts;
import io.barrel.p2p.relay.RelayOutput;
import io.barrel.p2p.replica.ContactsResult;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.ReplicatedPart;
import io.barrel.p2p.replica.SyncOutput;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.RosterOutput;
import io.barrel.p2p.store.StoreWriter;
import io.barrel.p2p.transport.CloseReason;
import io.barrel.p2p.transport.DialFailure;
import io.barrel.p2p.transport.DialRequest;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkEnd;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.transport.Transport;
import io.barrel.p2p.transport.TransportListener;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.Session;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives the machines and the link table of a node: tells them of links and timers, and carries out their effects. On the loop. */
final class Overlay implements Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput>, LinkTable.Owner {

    private static final Logger log = LoggerFactory.getLogger(Overlay.class);

    private final NodeContext context;
    private final StoreWriter store;
    private final SyncDriver sync;
    private final Revoking revoking;
    private final OwnLife life;
    private final Runnable clockSet;
    /** Whether other nodes announce themselves in a discovery directory of this one. */
    private final boolean sharedDirectory;

    private final Transport transport;
    private final Loop loop;
    private final LinkTable links;
    private final LinkView view;
    private final NodeMachine machine;
    private final OverlayContacts contacts;
    private final Farewells farewells;
    private final NodeTimers timers;
    private final Probes probes;
    private final ApplicationMessages messages;
    private final ApplicationStreams streams;
    private final InboundHandler inbound;
    private final ChannelGc gc;
    private final MachineFeed feed;
    private final RelayedLinks relayed;
    private final WatchedLinks watched;
    /** How many inputs membership had handled when its views were last published. */
    private long shown;

    private final OverlayDisplay display;
    private final Refusals refusals;
    private final LinkRenewal renewal;
    private final Clocks clocks;
    private final Barrier barrier;
    private final Commands commands;
    private long told;
    private long incarnation;

    /**
     * Creates the machines and the link table of a node.
     *
     * @param clockSet run when the clock was ahead and is right now; must not block
     */
    Overlay(
            NodeContext context,
            StoreWriter store,
            SyncDriver sync,
            Revoking revoking,
            OwnLife life,
            Runnable clockSet) {
        this.context = context;
        this.store = store;
        this.sync = sync;
        this.revoking = revoking;
        this.life = life;
        this.clockSet = clockSet;
        this.sharedDirectory = context.discovery.hasDirectoryOutside(context.data.path());
        Requests requests = context.requests;
        NodeThreads threads = context.threads;
        Memory memory = context.shared.memory;
        Handlers handlers = context.shared.handlers;
        this.incarnation = context.settings.incarnation();
        this.transport = context.transport;
        this.loop = transport.loop();
        this.clocks = new Clocks(
                self(), context.runtime.clock(), context.settings.replica().maxClockSkew(), this::feed);
        this.links = new LinkTable(self(), context.config.link(), loop, this);
        this.watched = new WatchedLinks(links);
        this.view = new LinkView(links);
        this.barrier = new Barrier(self(), context.revocations, context.trust, links);
        NodePorts ports = new NodePorts(
                view::rttNanos,
                view,
                context.revocations,
                address -> handlers.find(address) != null,
                context.runtime.clock()::millis,
                context.runtime.random(),
                context.runtime.secureRandom(),
                memory);
        this.machine = new NodeMachine(context.settings, ports, this);
        this.feed = new MachineFeed(self(), machine, loop, context.completions, this::handled);
        this.farewells = new Farewells(loop);
        this.contacts = new OverlayContacts(
                self(),
                loop,
                context.discovery::contacts,
                context.discovery.adviceWhenAlone(context.data.path()),
                new ContactFinder(
                        context::self,
                        loop,
                        threads.discovery,
                        this::dial,
                        node -> links.link(node).map(LinkView::peer)),
                machine.membership(),
                machine.roster().view(),
                this::feed,
                this::contactsTried);
        this.timers = new NodeTimers(loop, this::fired);
        this.probes = new Probes(
                links, loop, watched::contains, (node, reached) -> feed(new NodeInput.ProbeEnded(node, reached)));
        this.relayed = new RelayedLinks(links);
        this.messages = new ApplicationMessages(
                new MessagingParts(
                        context.config.messaging(),
                        memory,
                        handlers,
                        threads.handlers,
                        threads.beside,
                        threads.replies),
                requests,
                feed::feed,
                context.shared.statistics.requests(),
                loop,
                machine::fullestQueue);
        this.commands = new Commands(self(), loop, requests, this::feed, memory);
        this.streams = new ApplicationStreams(
                self(),
                memory.sent(),
                links::link,
                messages::reach,
                loop,
                context.runtime.clock(),
                requests,
                context.shared.statistics.streams());

        this.gc = new ChannelGc(
                context.config.channelGc().sweepPeriod(),
                context.config.channelGc().minAge(),
                links,
                loop,
                peer -> watched.contains(peer) || machine.uses(peer, loop.now()) || streams.uses(peer),
                peer -> machine.awaitsReceipt(peer) || streams.awaitsReceipt(peer),
                context.shared.statistics.channelsReaped());
        this.refusals = new Refusals(context.shared.statistics, view::isLinked, links::send);
        this.inbound = new InboundHandler(context, this, feed, refusals);
        this.renewal = new LinkRenewal(links, loop, () -> context.self().address(), () -> incarnation);
        this.display = new OverlayDisplay(context, machine, links, contacts);
    }

    private NodeId self() {
        return context.settings.self().node();
    }

    /** Receives what the transport reports. */
    TransportListener listener() {
        return inbound;
    }

    /** The state that users see. Any thread. */
    OverlayDisplay display() {
        return display;
    }

    /** A replicated state; read-only. Any thread. */
    <P extends ReplicatedPart> P part(String name, Class<P> type) {
        return machine.part(name, type);
    }

    /** Commands of the application for replicated state. Any thread. */
    Commands commands() {
        return commands;
    }

    /** The contacts through which the node joins. */
    OverlayContacts contacts() {
        return contacts;
    }

    /** The links of this node. Confined to the loop. */
    LinkTable links() {
        return links;
    }

    /** Messages of the application. Any thread. */
    ApplicationMessages messages() {
        return messages;
    }

    /** Streams of the application. */
    ApplicationStreams streams() {
        return streams;
    }

    /** The members. Any thread. */
    Roster roster() {
        return machine.roster().view();
    }

    boolean isStale(NodeId node, Session session) {
        return links.isStale(node, session);
    }

    /** The clocks of other nodes, as reported in handshakes. */
    Clocks clocks() {
        return clocks;
    }

    @Override
    public int compareLives(long incarnation, long other) {
        return clocks.compareLives(incarnation, other);
    }

    void start() {
        gc.start();
        feed(new NodeInput.OfMembership(new MembershipInput.Start()));
    }

    /** Replaces links whose peers know an earlier certificate or address of this node. */
    void renewLinks() {
        renewal.begin();
    }

    /** Leaves. The request ends when members that stay know of it, or when the time is up. */
    void leave(long boundMillis, Request<Views> request) {
        farewells.await(() -> request.complete(display.views()), boundMillis);
        commands.finish();
        feed(new MembershipInput.Leave());
    }

    void linkUp(Link link, @Nullable DialRequest dial) {
        Optional<DialFailure> bar = barrier.against(link.peer());
        if (bar.isPresent()) {
            // It was revoked after the handshake.
            link.close(CloseReason.REJECTED);
            if (dial != null) {
                dialFailed(dial, bar.get());
            }
            return;
        }
        links.linkUp(link, dial);
        renewal.linkUp(link);
        if (dial != null) {
            contacts.linkUp(link, dial);
            renewal.ended(dial);
        }
        publish();
    }

    void dialFailed(DialRequest dial, DialFailure failure) {
        links.dialFailed(dial, failure);
        contacts.dialFailed(dial, failure);
        clocks.dialFailed(dial, failure);
        renewal.ended(dial);
        publish();
    }

    void linkDown(Link link, LinkEnd end) {
        links.linkDown(link, end);
        publish();
    }

    /** Whether a neighbour has not read what was sent to it. */
    boolean isCongested() {
        return watched.any(view::isCongested);
    }

    @Override
    public void dial(DialRequest request) {
        display.dialling();
        Optional<DialFailure> bar = barrier.against(request.expected());
        if (bar.isPresent()) {
            loop.execute(() -> dialFailed(request, bar.get()));
        } else {
            transport.dial(request);
        }
    }

    @Override
    public void linked(Peer peer) {
        watched.linked(peer.node());
        feed(new NodeInput.Linked(peer, view.incarnation(peer.node()), view.route(peer.node())));
        probes.linked(peer.node());
        streams.linked(peer.node());
    }

    @Override
    public void relinked(Peer peer) {
        relinked(peer.node(), true);
    }

    @Override
    public void replaced(Peer peer) {
        relinked(peer.node(), false);
    }

    private void relinked(NodeId peer, boolean lost) {
        feed(new NodeInput.Relinked(peer, view.incarnation(peer), view.route(peer), lost));
        streams.linked(peer);
    }

    @Override
    public void unlinked(NodeId peer, LinkEnd end, boolean refused) {
        contacts.lost(peer);
        probes.failed(peer, refused);
        boolean restarted = end.by() == LinkEnd.By.LOST && end.reason() == CloseReason.STALE_INCARNATION;
        Loss loss = refused ? Loss.REJECTED : LinkView.loss(end);
        feed(new NodeInput.Unlinked(peer, restarted ? Loss.FAILED : loss, restarted));
        streams.unlinked(peer);
    }

    @Override
    public void connectFailed(NodeId peer, DialFailure failure) {
        probes.failed(peer, failure.answered());
        feed(new NodeInput.ConnectFailed(peer, failure.isRefusal(), failure.detail()));
    }

    private void feed(MembershipInput input) {
        feed(new NodeInput.OfMembership(input));
    }

    void feed(ProtocolInput input) {
        feed.feed(input);
    }

    /** Publishes what has changed. */
    private void handled() {
        messages.relieve();
        if (machine.handled() == told) {
            return;
        }
        told = machine.handled();
        life.stamped(machine.latestStamp());
        if (machine.membership().handled() != shown) {
            shown = machine.membership().handled();
            watched.set(machine.membership().engaged());
            publish();
        } else {
            display.tell();
        }
    }

    @Override
    public void send(NodeId to, ProtocolMessage message) {
        context.shared.statistics.countSent(message);
        links.send(to, NodeFrames.encode(message));
    }

    @Override
    public void send(NodeId to, int lane, ProtocolMessage message) {
        context.shared.statistics.countSent(message);
        links.link(to).ifPresent(link -> send(link, lane, message));
    }

    /**
     * If there is no memory for a frame, the link ends, because nothing that follows the frame could be used. On the next link all is sent
     * again that has not arrived.
     */
    static void send(Link link, int lane, ProtocolMessage message) {
        try {
            link.send(lane, NodeFrames.encode(message));
        } catch (OutOfMemoryError e) {
            log.atWarn()
                    .addKeyValue("peer", link.peer())
                    .log("Closing the link to {}: {}", link.peer(), "there is no memory for a message to it");
            link.close(CloseReason.OVERFLOW);
        }
    }

    @Override
    public void connect(Peer peer) {
        links.connect(peer);
    }

    @Override
    public void schedule(ProtocolTimer timer, long delayMillis) {
        timers.schedule(timer, delayMillis);
    }

    @Override
    public void cancel(ProtocolTimer timer) {
        timers.cancel(timer);
    }

    @Override
    public void emit(ProtocolOutput output) {
        if (output instanceof ExchangeOutput of) {
            messages.carryOut(of);
        } else if (output instanceof RelayOutput of) {
            carryOut(of);
        } else if (output instanceof GossipOutput.Deliver deliver) {
            context.shared.subscribers.deliver(deliver.id(), deliver.broadcast());
        } else if (output instanceof NodeOutput.Emit emit) {
            display.add(emit.event());
            if (emit.event() instanceof MemberDown down && !watched.contains(down.node())) {
                gc.died(down.node(), context.config.link().idleTimeout().toMillis());
            }
        } else if (output instanceof PartOutput.Notify notify) {
            context.capabilities.onNotice(notify.notice());
        } else if (output instanceof NodeOutput.Keep keep) {
            store.keep(keep);
        } else if (output instanceof NodeOutput.OfSync || output instanceof NodeOutput.HandedOver) {
            contacts.syncChanged();
            sync.carryOut((NodeOutput) output);
        } else if (output instanceof NodeOutput.FindContact find) {
            contacts.reach(find.except(), contact -> feed(new NodeInput.ContactFound(contact)));
        } else if (output instanceof NodeOutput.Parted) {
            farewells.heard();
        } else if (output instanceof MembershipOutput.SeekContact) {
            contacts.seek();
        } else if (output instanceof MembershipOutput.SeekStranger || output instanceof SyncOutput.TryContacts) {
            contacts.seekStranger(output instanceof SyncOutput.TryContacts);
        } else if (output instanceof RosterOutput.AdoptIncarnation adopt) {
            incarnation = adopt.incarnation();
            life.adopt(incarnation);
        } else if (output instanceof NodeOutput.SetBack setBack) {
            incarnation = setBack.incarnation();
            life.setBack(setBack);
            clockSet.run();
            renewal.begin();
        } else if (output instanceof NodeOutput.OfClocks of) {
            clocks.tell(of.news());
        } else if (output instanceof NodeOutput.Refused refused) {
            refusals.refused(refused, clocks.areKnownToDiffer(), loop.now());
        } else if (output instanceof PartOutput.Answered answered) {
            commands.answered(answered);
        } else if (output instanceof NodeOutput.Revoked revoked) {
            revoking.save();
            barrier.close(revoked.node());
        } else if (output instanceof NodeOutput.Violated violated) {
            inbound.violated(violated.peer(), violated.detail());
        } else if (output instanceof NodeOutput.Dropped dropped) {
            context.shared.statistics.count(dropped);
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void carryOut(RelayOutput output) {
        if (output instanceof RelayOutput.Arrived arrived) {
            transport.receive(arrived.back(), arrived.packet());
        } else if (output instanceof RelayOutput.ConnectOver connect) {
            relayed.connect(connect);
        } else if (output instanceof RelayOutput.Renew renew) {
            links.renew(renew.node());
        } else if (output instanceof RelayOutput.Abandon abandon) {
            relayed.abandon(abandon.route());
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void contactsTried(boolean none, boolean refused, boolean outnumbered) {
        ContactsResult refusal = outnumbered ? ContactsResult.OUTNUMBERED : ContactsResult.REFUSED;
        feed(new NodeInput.ContactsTried(refused ? refusal : unanswered(none)));
    }

    /** What follows if no contact has answered; {@code none} if there was none to try. */
    private ContactsResult unanswered(boolean none) {
        if (!none || !context.discovery.isConclusive()) {
            return ContactsResult.UNANSWERED;
        }
        return sharedDirectory || context.trust.pins().isEmpty() ? ContactsResult.ALONE : ContactsResult.NO_CONTACT;
    }

    private void fired(ProtocolTimer timer) {
        context.shared.statistics.count(timer);
        feed(new NodeInput.TimerFired(timer));
    }

    private void publish() {
        if (!feed.isFeeding()) {
            display.show();
        }
    }
}
