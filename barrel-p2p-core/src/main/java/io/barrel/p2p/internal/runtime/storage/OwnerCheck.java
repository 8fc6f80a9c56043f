package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.AdoptionConfig;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.disk.DataOwner;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.Lineages;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.security.AuthConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ties the data directory and the tables to one cluster name and cookie (docs/contributing/protocol.md, The owner of
 * stored data). The thread that starts the node calls it first. Afterwards, the methods that take a {@link SharedStore}
 * run on the {@code -database} thread, and the loop ends a wait. What they share is volatile.
 */
public final class OwnerCheck {

    /** Turns the check off, for a Spring test whose cluster name is generated. */
    public enum InTest implements PartConfig {
        INSTANCE
    }

    private static final String ADOPT = "barrel.p2p.adopt-data-of=";
    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.DataDirectory");

    private final BarrelP2pConfig config;
    private final AuthConfig auth;
    private final DataOwner self;
    private final OpenedStore disk;
    private final Path storeDirectory;
    private final boolean enabled;
    private final Optional<DataOwner> recorded;

    /** The former owner of the directory while this node waits for a member; otherwise null. */
    private volatile @Nullable DataOwner ofDirectory;

    /** Likewise for the tables. */
    private volatile @Nullable DataOwner ofTables;

    /** The owner of the tables as last read; null before that. */
    private volatile @Nullable DataOwner readFromTables;

    private volatile Lineages tableLineages = Lineages.ofStore(Stream.empty());
    private volatile @Nullable Consumer<NodeInput> machine;
    private volatile boolean awaitsFirstWrite;

    /** Confined to the {@code -database} thread. */
    private boolean usesTables;

    private boolean recordIsDue;

    /**
     * Reads the owner of the data directory, and changes nothing.
     *
     * @throws NodeStartException if the directory holds entries of another cluster name that is not to be adopted
     */
    public OwnerCheck(BarrelP2pConfig config, OpenedStore disk) {
        this.config = config;
        this.auth = config.auth();
        this.self = DataOwner.of(config.clusterName(), auth);
        this.disk = disk;
        this.storeDirectory = config.dataDir().resolve(SqliteStore.DIRECTORY);
        this.enabled = !config.parts().contains(InTest.INSTANCE);
        this.recorded = DataOwner.read(storeDirectory);
        DataOwner former = recorded.orElse(self);
        if (!former.clusterName().equals(self.clusterName()) && !disk.isEmpty() && !isAdopted(former)) {
            throw new NodeStartException(
                    NodeStartException.Kind.CLUSTER_MISMATCH,
                    "The data directory %s holds maps, reminders or jobs of the cluster '%s', but barrel.p2p.cluster-name is '%s'."
                            .formatted(config.dataDir(), former.clusterName(), self.clusterName()),
                    "If they are those of another environment, set another barrel.p2p.data-dir, or move "
                            + storeDirectory + " away. If you have renamed the cluster, start once with " + ADOPT
                            + former.id() + " to keep them.",
                    null);
        }
    }

    private boolean isAdopted(DataOwner former) {
        return !enabled
                || PartConfigs.find(config.parts(), AdoptionConfig.class)
                        .filter(adoption -> former.hasId(adoption.formerOwner()))
                        .isPresent();
    }

    private boolean isForeign(DataOwner former) {
        return !former.sharesCookieWith(auth) && !former.hasNoSecret() && !isAdopted(former);
    }

    /**
     * Records this node's name and cookie in the directory, unless it must wait for a member. Called after the
     * {@link StartupCheck}, which may have emptied the directory. Tables of this cookie count as a member.
     *
     * @throws NodeStartException if the directory cannot be written
     */
    public void checkDirectory() {
        DataOwner former = recorded.orElse(self);
        DataOwner tables = readFromTables;
        if (!disk.isEmpty()
                && isForeign(former)
                && !(tables != null
                        && tables.sharesCookieWith(auth)
                        && tableLineages.numbers().stream().anyMatch(directoryLineages()::includes))) {
            ofDirectory = former;
        } else if (enabled && !recorded.equals(Optional.of(self))) {
            if (isTakenOver(former)) {
                disk.replaceMetadata(entry -> Lineages.withNewOrigin(entry, self.id()));
            }
            // The store's directory is made with the first entry.
            awaitsFirstWrite = disk.isEmpty() && !Files.exists(storeDirectory);
            if (!awaitsFirstWrite) {
                self.write(storeDirectory);
            }
        }
    }

    /** Precedes each write of the store, on its thread. */
    public void beforeWrite() {
        if (awaitsFirstWrite) {
            self.write(storeDirectory);
            awaitsFirstWrite = false;
        }
    }

    /** With a database, the directory keeps the lineage of its tables, and the {@link StartupCheck} guards it. */
    private boolean isTakenOver(DataOwner former) {
        return isAdopted(former)
                && !(former.clusterName().equals(self.clusterName())
                        && (former.sharesCookieWith(auth) || former.hasNoSecret()))
                && PartConfigs.find(config.parts(), SharedStoreConfig.class).isEmpty();
    }

    private Lineages directoryLineages() {
        return Lineages.ofDisk(DurableStates.NAMES.stream().flatMap(name -> disk.entries(name).stream()));
    }

    /**
     * Tells the machine which data it must not use yet. Called before the entries of the disk are handed out.
     *
     * @param inputs passes an input to the loop, from any thread
     * @param diskThread writes the directory's record when a member has accepted this node
     */
    public void start(Consumer<NodeInput> inputs, Executor diskThread, Problems problems) {
        machine = inputs;
        if (ofDirectory != null) {
            inputs.accept(new NodeInput.ForeignData(directoryLineages(), () -> {
                ofDirectory = null;
                Tasks.executeOrDrop(diskThread, this::recordAcceptance);
            }));
        }
        holdTables();
        problems.check(Problem.GRACE_PERIOD, this::problems);
    }

    private void recordAcceptance() {
        try {
            self.write(storeDirectory);
        } catch (NodeStartException e) {
            log.atWarn().log("The next start waits for a member again. {}", e.getMessage());
        }
    }

    /** Reads the owner of the tables. Blocks and fails as the store does. */
    void readTables(SharedStore store) {
        DataOwner owner = new DataOwner(self.clusterName(), store.cookieTags());
        if (owner.equals(readFromTables)) {
            return;
        }
        if (isForeign(owner) || recorded.filter(this::isForeign).isPresent()) {
            tableLineages = Lineages.ofStore(DurableStates.NAMES.stream().map(store::head));
        }
        PartConfigs.find(config.parts(), SharedStoreConfig.class)
                .ifPresent(database -> database.view().setHasOwnCookie(owner.sharesCookieWith(auth)));
        readFromTables = owner;
        if (isForeign(owner)) {
            ofTables = owner;
            holdTables();
        }
    }

    private void holdTables() {
        Consumer<NodeInput> inputs = machine;
        if (inputs != null && ofTables != null) {
            inputs.accept(new NodeInput.ForeignData(tableLineages, () -> ofTables = null));
        }
    }

    /** Precedes each call of the store, because the database may have been down at the start. */
    void requireTables(SharedStore store) {
        if (readFromTables == null) {
            readTables(store);
        }
        if (ofTables != null) {
            throw new IllegalStateException("the tables belong to another cookie");
        }
    }

    /**
     * Records this node's cookie in the tables. Called when a reconciliation begins, which shows that the cluster does
     * not refuse this node. Nodes that have begun to use the tables own them, even after a restore.
     */
    void claimTables(SharedStore store) {
        if (!usesTables) {
            // Another application may have recorded its cookie since this node started.
            readTables(store);
            requireTables(store);
            usesTables = true;
            // A node that restarts with its old settings during a rotation leaves the new cookie on record.
            DataOwner tables = Objects.requireNonNull(readFromTables);
            recordIsDue = !self.equals(tables) && !tables.hasRotatedFrom(auth);
        }
        if (recordIsDue && enabled) {
            store.setCookieTags(self.cookieTags());
            recordIsDue = false;
        }
    }

    /** The tables may have lost their record, or have an older one. */
    void onTablesRestored() {
        recordIsDue = true;
    }

    /** Whether the directory or the tables belong to another cookie, and no member has accepted this node. */
    public boolean hasForeignData() {
        return ofDirectory != null || ofTables != null;
    }

    private Stream<Problem> problems() {
        return Stream.concat(
                Stream.ofNullable(ofDirectory)
                        .map(former -> problem(
                                "directory",
                                "The entries in the data directory " + config.dataDir(),
                                former,
                                "move " + storeDirectory + " away")),
                Stream.ofNullable(ofTables)
                        .map(former -> problem(
                                "database",
                                "The tables of the database",
                                former,
                                "give this node its own database or barrel.p2p.cluster-name")));
    }

    private static Problem problem(String subject, String what, DataOwner former, String separate) {
        return ProblemCode.FOREIGN_DATA.error(
                subject,
                what + " belong to another cookie (" + former.id() + "). This node does not use them, and stays"
                        + " unready, until a member that has a copy of the same data accepts it.",
                "Correct barrel.p2p.cookie, or add the former one to barrel.p2p.previous-cookies. If the data is that"
                        + " of another environment, " + separate + ". To take it over, with its pending reminders,"
                        + " start once with " + ADOPT + former.id() + ".");
    }
}
