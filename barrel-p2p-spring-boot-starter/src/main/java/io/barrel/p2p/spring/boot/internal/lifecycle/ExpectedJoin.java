package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.internal.client.MembershipClient;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.node.StartWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers in the data directory that an application without seed nodes calls {@code Membership.join} while it starts.
 * Its next start must reach that call, because nothing else finds the members that it waits for. Blocks on the disk.
 */
record ExpectedJoin(BarrelP2p node) {

    private static final String MARKER = "node.manual-join";
    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.DataDirectory");

    /** Whether the node waits for former members, and the application has yet to make the call of its last start. */
    boolean isPending() {
        StartWait wait = node.startStatus().awaited();
        return wait != null
                && wait.reason().concernsData()
                && !wasCalled()
                && node.node()
                        .filter(info -> hasNoSeeds(info) && Files.exists(marker(info)))
                        .isPresent();
    }

    /** The application has started, so later calls are those of an operator or of a background task. */
    void onStarted() {
        node.node().ifPresent(info -> {
            try {
                if (wasCalled() && hasNoSeeds(info)) {
                    new SecureFiles().write(marker(info), new byte[0]);
                } else if (Files.exists(marker(info))) {
                    Files.delete(marker(info));
                }
            } catch (IOException e) {
                log.warn("{} cannot be updated, so the next start may call its runners late", marker(info), e);
            }
        });
    }

    private boolean wasCalled() {
        return node.membership() instanceof MembershipClient client && client.wasAskedToJoin();
    }

    private static boolean hasNoSeeds(NodeInfo info) {
        return info.attempts().contacts() == 0;
    }

    private static Path marker(NodeInfo info) {
        return info.dataDir().resolve(MARKER);
    }
}
