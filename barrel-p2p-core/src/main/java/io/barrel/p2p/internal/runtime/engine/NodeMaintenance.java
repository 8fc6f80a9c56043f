package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.event.KeyRotated;
import io.barrel.p2p.internal.base.concurrent.CoalescingTask;
import io.barrel.p2p.internal.base.error.ProcessLimit;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.address.AddressMonitor;
import io.barrel.p2p.internal.io.address.LocalAddresses;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.runtime.access.CertificateManager;
import io.barrel.p2p.internal.runtime.join.DiscoveryAnnouncer;
import io.barrel.p2p.internal.runtime.join.StaleEndpointCleaner;
import io.barrel.p2p.roster.MemberStatus;
import java.io.UncheckedIOException;

/**
 * Maintains what other nodes need to reach a running node: its certificate, its advertised address and its discovery
 * announcement. Propagates changes to links and members.
 */
final class NodeMaintenance {

    /** How often the files of the identity are compared with the key in use, in milliseconds. */
    private static final long IDENTITY_PERIOD = 5_000;

    private final NodeContext context;
    private final NodeDriver driver;
    private final CertificateManager certificate;
    private final AddressMonitor address;
    private final DiscoveryAnnouncer announcement;
    private final CoalescingTask identityCheck;

    /** Does nothing yet. */
    NodeMaintenance(NodeContext context, NodeDriver driver) {
        this.context = context;
        this.driver = driver;
        Loop loop = context.loop;
        this.announcement = new DiscoveryAnnouncer(
                context.discovery, context::self, context.threads.announcement, loop, staleEndpoints()::check);
        this.certificate = new CertificateManager(
                context.config.tls(),
                context.keys,
                context.transport,
                context.runtime.clock(),
                context.threads.disk,
                new CertificateManager.Ports(
                        driver::renewLinks, context.keys::rotateCertificate, context.events::publish));
        this.address = new AddressMonitor(
                context.address,
                LocalAddresses::ofThisHost,
                driver.links(),
                () -> driver.roster().count(MemberStatus.ALIVE),
                loop,
                context.threads.disk,
                this::onAddressChanged);
        this.identityCheck = new CoalescingTask(context.threads.disk, this::checkIdentity);
        context.keys.setListener(this::onRotated);
    }

    private StaleEndpointCleaner staleEndpoints() {
        return new StaleEndpointCleaner(
                node -> driver.roster().member(node).isPresent(),
                () -> driver.publisher().state().node() == NodeState.JOINED,
                driver.contacts()::probe,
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
        watchIdentity();
        announcement.start(announced);
        context.problems.check(Problem.GRACE_PERIOD, certificate::problems);
        context.problems.check(address::problems);
    }

    /** Takes no more certificates from their source, and looks at the files of the identity a last time. */
    void stop() {
        certificate.stop();
        identityCheck.submit();
    }

    private void watchIdentity() {
        identityCheck.submit();
        context.loop.schedule(this::watchIdentity, IDENTITY_PERIOD);
    }

    private void checkIdentity() {
        try {
            context.keys.rollbackToCopiedIdentity();
        } catch (UncheckedIOException | NodeStartException e) {
            String cause = e instanceof NodeStartException
                    ? "The files of the identity could not be checked for changes. " + e.getMessage()
                    : "The files of the identity have changed, but are not used (" + e.getMessage() + ").";
            String fix = "Check the disk. Before a restart, copy this node's own pair back or rotate the identity.";
            context.problems.record(ProcessLimit.remedy(e)
                    .map(remedy -> ProblemCode.CHECK_FAILED.warning("identity", cause, remedy))
                    .orElseGet(() -> ProblemCode.CONFIGURATION_IGNORED.warning("identity", cause, fix)));
        }
    }

    /** The clock was set: the certificate may not be valid yet. On the loop. */
    void onClockCorrected() {
        certificate.checkExpiry();
    }

    /** Announces this node to discovery, from its start until it leaves. */
    DiscoveryAnnouncer announcement() {
        return announcement;
    }

    /** A changed certificate is in use at once. */
    private void onRotated(KeyRotated rotated) {
        if (rotated.kind() == KeyRotated.Kind.CERTIFICATE) {
            certificate.onChanged();
        }
        context.events.publish(rotated);
    }

    private void onAddressChanged() {
        driver.feed(new NodeInput.AddressChanged(context.self().address()));
        driver.renewLinks();
        announcement.onAddressChanged();
        context.events.enqueue(context.shared.addressListeners, context.self().address());
    }
}
