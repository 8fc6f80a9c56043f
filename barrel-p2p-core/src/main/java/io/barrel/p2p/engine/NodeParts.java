package io.barrel.p2p.engine;

import io.barrel.p2p.access.RevocationFile;
import io.barrel.p2p.address.OwnAddress;
import io.barrel.p2p.delivery.EventDispatcher;
import io.barrel.p2p.delivery.MessagingParts;
import io.barrel.p2p.discovery.DiscoveryChain;
import io.barrel.p2p.disk.DataDirectory;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.MessageId;
import io.barrel.p2p.metrics.NodeStatistics;
import io.barrel.p2p.node.NodeSettings;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.revocation.RevocationBook;
import io.barrel.p2p.security.AdmissionPolicy;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.AuthStatistics;
import io.barrel.p2p.security.FileTrustStore;
import io.barrel.p2p.security.Handshake;
import io.barrel.p2p.security.NodeKeys;
import io.barrel.p2p.security.TlsConfig;
import io.barrel.p2p.store.StoreParts;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.transport.Transport;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The parts of a {@link NodeEngine}, which closes them.
 *
 * @param node the identity of the node, and the parameters of its machines
 * @param address the address at which it is dialled now
 * @param moved called with the new address when it has changed; must not block
 * @param incarnation its incarnation; increased if others knew it by a later one
 * @param data the locked data directory
 * @param store what is on disk of the replicated parts
 * @param keys identity and certificate
 * @param tls where the certificate comes from and when it is renewed
 * @param trust the pinned keys
 * @param revocations the barred names and keys
 * @param revocationFile the file where they are kept
 * @param handshakes makes the handshake of a connection
 * @param transport bound, not yet open
 * @param discovery where contacts come from
 * @param auth parameters of authentication
 * @param admission policies that decide which authenticated peers are admitted, asked in order
 * @param link parameters of links
 * @param gc when unused links are closed
 * @param runtime threads, time and randomness
 * @param events takes events
 * @param notices takes what replicated parts tell their clients, on the loop
 * @param endCallbacks ends the threads that pass those notices to the application, within so many milliseconds
 * @param jobs runs what the application does at its times
 * @param caches tells caches what other nodes evict
 * @param streams runs the application's handlers of streams
 * @param broadcasts takes broadcasts for the application, on the loop
 * @param calls runs the application's listeners to broadcasts
 * @param messaging the parts of messaging
 * @param statistics the counts of the node
 * @param authStatistics the counts of authentication
 */
public record NodeParts(
        NodeSettings node,
        OwnAddress address,
        Consumer<PeerAddress> moved,
        AtomicLong incarnation,
        DataDirectory data,
        StoreParts store,
        NodeKeys keys,
        TlsConfig tls,
        FileTrustStore trust,
        RevocationBook revocations,
        RevocationFile revocationFile,
        Handshake.Factory handshakes,
        Transport transport,
        DiscoveryChain discovery,
        AuthConfig auth,
        List<AdmissionPolicy> admission,
        LinkConfig link,
        ChannelGcConfig gc,
        NodeRuntime runtime,
        EventDispatcher events,
        Consumer<PartNotice> notices,
        LongConsumer endCallbacks,
        ExecutorService jobs,
        ExecutorService caches,
        ExecutorService streams,
        BiConsumer<MessageId, Broadcast> broadcasts,
        ExecutorService calls,
        MessagingParts messaging,
        NodeStatistics statistics,
        AuthStatistics authStatistics) {

    /** The name and the current advertised address. */
    Peer self() {
        return address.self();
    }
}
