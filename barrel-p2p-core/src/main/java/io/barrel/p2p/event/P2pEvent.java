package io.barrel.p2p.event;

/**
 * An event of membership, services, keys or trust. No types are added to these, so a program may handle all of them in
 * a {@code switch}. Other parts of a node have events of their own, which are a {@link NodeEvent}, too.
 */
public sealed interface P2pEvent extends NodeEvent
        permits PeerUp,
                PeerDown,
                NodeJoined,
                NodeLeft,
                MemberUp,
                MemberSuspected,
                MemberDown,
                ServiceRegistered,
                ServiceUpdated,
                ServiceUnregistered,
                ServiceDown,
                NodeRevoked,
                KeyRotated,
                PeerKeySucceeded,
                AuthenticationFailed {}
