package io.barrel.p2p;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * An application with a job and an election called "cleanup", on today's core or in a {@link ReleasedCore}. So it has only
 * interfaces of the JDK: they report whether it leads, count its neighbours, give its address, and stop it.
 */
final class CleanupProgram implements BooleanSupplier, IntSupplier, Supplier<String>, Runnable {

    private final BarrelP2p node;
    private final Candidacy candidacy;

    /**
     * Starts it.
     *
     * @param name that of the node, which begins with that of the application
     * @param scoped whether the application is the scope; only on today's core
     * @param runs takes the id of each run of the job
     */
    CleanupProgram(String name, Boolean scoped, Path directory, List<String> contacts, Consumer<String> runs) {
        BarrelP2pConfig.Builder config = BarrelP2pConfig.builder()
                .nodeName(NodeId.of(name))
                .bindAddress("127.0.0.1")
                .dataDir(directory)
                .contactNodes(contacts)
                .auth(AuthConfig.builder()
                        .cookie(Cookie.of(ReleasedNodeMain.COOKIE))
                        .build())
                .link(LocalNode.PATIENT)
                .with(ClaimConfig.builder()
                        .arrivalTimeout(Duration.ofSeconds(contacts.isEmpty() ? 0 : 60))
                        .build());
        if (scoped) {
            Today.scope(config, name.substring(0, name.indexOf('@')));
        }
        node = BarrelP2p.create(config.build());
        node.schedules().schedule("cleanup", Recurrence.every(Duration.ofSeconds(1)), run -> runs.accept(run.id()));
        candidacy = node.leaders().campaign("cleanup");
        node.start();
    }

    /** What e3651f1 cannot load. */
    private static final class Today {

        static void scope(BarrelP2pConfig.Builder config, String application) {
            config.with(Scope.of(application, application));
        }
    }

    @Override
    public boolean getAsBoolean() {
        return candidacy.leadership().filter(Leadership::isHeld).isPresent();
    }

    @Override
    public int getAsInt() {
        return node.membership().views().active().size();
    }

    @Override
    public String get() {
        return node.node().orElseThrow().self().address().toString();
    }

    @Override
    public void run() {
        node.retire().toCompletableFuture().join();
        node.stop();
    }
}
