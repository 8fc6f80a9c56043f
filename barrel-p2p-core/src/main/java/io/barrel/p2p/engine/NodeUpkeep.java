package io.barrel.p2p.engine;

import io.barrel.p2p.access.AnnouncedRotation;
import io.barrel.p2p.access.CertificateUpkeep;
import io.barrel.p2p.address.AddressUpkeep;
import io.barrel.p2p.address.LocalAddresses;
import io.barrel.p2p.contacts.AnnouncementUpkeep;
import io.barrel.p2p.contacts.Leftovers;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.transport.Loop;

/**
 * Maintains what other nodes need to reach a running node: its certificate, its advertised address and its discovery
 * announcement. Propagates changes to links and members.
 */
final class NodeUpkeep {

    private final NodeContext context;
    private final Overlay overlay;
    private final CertificateUpkeep certificate;
    private final AddressUpkeep address;
    private final AnnouncementUpkeep announcement;
    private final KeyRotation rotation;

    /** Does nothing yet. */
    NodeUpkeep(NodeContext context, Overlay overlay) {
        this.context = context;
        this.overlay = overlay;
        Loop loop = context.loop;
        this.announcement = new AnnouncementUpkeep(
                context.discovery, context::self, context.threads.announcement, loop, leftovers()::check);
        this.certificate = new CertificateUpkeep(
                context.config.tls(),
                context.keys,
                context.transport,
                context.runtime.clock(),
                context.threads.disk,
                new CertificateUpkeep.Ports(overlay::renewLinks, this::rotateCertificate, context.events::publish));
        this.address = new AddressUpkeep(
                context.address,
                LocalAddresses::ofThisHost,
                overlay.links(),
                () -> overlay.roster().count(MemberStatus.ALIVE),
                loop,
                context.threads.disk,
                this::addressChanged);
        this.rotation = new AnnouncedRotation(context.keys, certificate::changed, context.events::publish);
    }

    private Leftovers leftovers() {
        return new Leftovers(
                node -> overlay.roster().member(node).isPresent(),
                () -> overlay.display().state().node() == NodeState.JOINED,
                overlay.contacts()::visit,
                outdated -> announcement.remove(outdated));
    }

    /**
     * Begins. Not on the loop.
     *
     * @param announced run on the loop when the node is announced, or when that takes too long
     */
    void start(Runnable announced) {
        certificate.start();
        address.start();
        announcement.start(announced);
    }

    /** Takes no more certificates from their source. */
    void stop() {
        certificate.stop();
    }

    /** The clock was set: the certificate may not be valid yet. On the loop. */
    void clockSet() {
        certificate.look();
    }

    /** Announces this node to discovery, from its start until it leaves. */
    AnnouncementUpkeep announcement() {
        return announcement;
    }

    /** Rotation of the keys. A changed certificate is in use at once. */
    KeyRotation rotation() {
        return rotation;
    }

    private void rotateCertificate() {
        rotation.rotateCertificate();
    }

    private void addressChanged() {
        overlay.feed(new NodeInput.Moved(context.self().address()));
        overlay.renewLinks();
        announcement.changed();
        context.events.tell(context.shared.addressListeners, context.self().address());
    }
}
