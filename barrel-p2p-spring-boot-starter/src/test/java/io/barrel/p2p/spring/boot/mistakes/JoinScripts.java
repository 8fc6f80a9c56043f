package io.barrel.p2p.spring.boot.mistakes;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.membership.JoinException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.testsupport.node.PatientNodes;
import java.util.concurrent.CompletionStage;

/** Has the code called with which a node finds, dials and admits another. */
final class JoinScripts {

    private JoinScripts() {}

    static void admissionPolicy(Trial trial) {
        CompletionStage<?> first = join(visitor(trial, "first"), trial.node());
        trial.awaitFirstCall();
        trial.proceed();
        trial.awaitOutcome(first, JoinException.class);
        trial.awaitReport(trial.name);
        trial.pair.awaitSuccess("the next join", join(visitor(trial, "next"), trial.node()));
    }

    static void datagramRelay(Trial trial) {
        CompletionStage<?> first = join(trial.node(), visitor(trial, "first"));
        trial.awaitFirstCall();
        trial.proceed();
        // A relay has only 3 s, so a join for which it has waited may fail too.
        if (trial.mistake.isThrown()) {
            trial.awaitOutcome(first, JoinException.class);
        }
        trial.pair.awaitSuccess("the next join", join(trial.node(), visitor(trial, "next")));
    }

    /** A node without neighbours asks its backends again and again. */
    static void discoveryBackend(Trial trial) {
        BarrelP2p peer = trial.pair.peer.node();
        trial.pair.awaitSuccess("the leave", peer.membership().leave());
        trial.awaitFirstCall();
        trial.proceed();
        trial.awaitReport(Extensions.BACKEND);
        trial.awaitNextCall();
        trial.pair.awaitSuccess("the next join", join(peer, trial.node()));
        trial.pair.awaitJoined();
    }

    /** A further node, because neither is asked about a link that exists. */
    private static BarrelP2p visitor(Trial trial, String which) {
        String name = trial.name + "-" + which;
        BarrelP2p visitor = BarrelP2p.create(PatientNodes.configure(PatientNodes.builder(), Pair.COOKIE)
                .nodeName(NodeId.of(name + "@127.0.0.1"))
                .dataDir(trial.pair.directory.resolve(name))
                .build());
        trial.atEnd(visitor::close);
        visitor.start();
        return visitor;
    }

    private static CompletionStage<?> join(BarrelP2p joining, BarrelP2p contact) {
        Peer peer = contact.node().orElseThrow().self();
        return joining.membership().join(peer.node() + ":" + peer.address().port());
    }
}
