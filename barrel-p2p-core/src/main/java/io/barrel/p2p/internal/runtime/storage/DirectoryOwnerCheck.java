package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.disk.DataOwner;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.Lineages;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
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
 * Ties the data directory to one cluster name and cookie, by the {@link OwnerRule}. The thread that starts the node
 * calls it first. Afterwards, the disk's thread writes the record, and the loop ends a wait. What they share is
 * volatile.
 */
public final class DirectoryOwnerCheck {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.DataDirectory");

    private final BarrelP2pConfig config;
    private final OwnerRule rule;
    private final OpenedStore disk;
    private final Path storeDirectory;
    private final Optional<DataOwner> recorded;

    /** The former owner while this node waits for a member; otherwise null. */
    private volatile @Nullable DataOwner foreign;

    /**
     * Reads the owner of the data directory, and changes nothing.
     *
     * @throws NodeStartException if the directory holds entries of another cluster name that is not to be adopted
     */
    public DirectoryOwnerCheck(BarrelP2pConfig config, OpenedStore disk) {
        this.config = config;
        this.rule = new OwnerRule(config);
        this.disk = disk;
        this.storeDirectory = config.dataDir().resolve(SqliteStore.DIRECTORY);
        this.recorded = DataOwner.read(storeDirectory);
        DataOwner former = recorded.orElse(rule.self());
        if (rule.hasOtherName(former) && !disk.isEmpty() && !rule.mayAdopt(former)) {
            throw new NodeStartException(
                    NodeStartException.Kind.CLUSTER_MISMATCH,
                    ("The data directory %s holds maps, reminders or jobs of the cluster '%s', but"
                                    + " barrel.p2p.cluster-name is '%s'.")
                            .formatted(config.dataDir(), former.clusterName(), config.clusterName()),
                    "If they are those of another environment, set another barrel.p2p.data-dir, or move "
                            + storeDirectory + " away. If you have renamed the cluster, start once with "
                            + OwnerRule.adoptionProperty(former) + " to keep them.",
                    null);
        }
    }

    boolean hasForeignRecord() {
        return recorded.filter(rule::isForeign).isPresent();
    }

    /**
     * Records this node's name and cookie in the directory, unless it must wait for a member. Called after the
     * {@link StartupCheck}, which may have emptied the directory. Tables of this cookie count as a member.
     *
     * @throws NodeStartException if the directory cannot be written
     */
    public void claim(TableOwnerCheck tables) {
        DataOwner self = rule.self();
        DataOwner former = recorded.orElse(self);
        if (!disk.isEmpty() && rule.isForeign(former) && !tables.vouchFor(lineages())) {
            foreign = former;
        } else if (rule.isEnabled() && !recorded.equals(Optional.of(self))) {
            if (needsNewLineage(former)) {
                disk.replaceMetadata(entry -> Lineages.withNewOrigin(entry, self.id()));
            }
            // The store's directory is made with the first entry.
            if (!disk.isEmpty() || Files.exists(storeDirectory)) {
                self.write(storeDirectory);
            }
        }
    }

    /** Precedes each write of the store, on its thread. The store may be new, or may have been deleted. */
    public void beforeWrite() {
        if (rule.isEnabled() && !DataOwner.isRecordedIn(storeDirectory)) {
            Objects.requireNonNullElse(foreign, rule.self()).write(storeDirectory);
        }
    }

    /**
     * Whether the data is adopted from another cluster. With a database, the directory keeps the lineage of its tables,
     * and the {@link StartupCheck} guards it.
     */
    private boolean needsNewLineage(DataOwner former) {
        return (rule.hasOtherName(former) || rule.hasOtherSecret(former))
                && rule.mayAdopt(former)
                && PartConfigs.find(config.parts(), SharedStoreConfig.class).isEmpty();
    }

    private Lineages lineages() {
        return Lineages.ofDisk(DurableStates.NAMES.stream().flatMap(name -> disk.entries(name).stream()));
    }

    /**
     * Tells the machine if it must not use the directory yet. Called before the entries of the disk are handed out.
     *
     * @param inputs passes an input to the loop, from any thread
     * @param diskThread writes the record when a member has accepted this node
     */
    public void start(Consumer<NodeInput> inputs, Executor diskThread, Problems problems) {
        if (foreign != null) {
            inputs.accept(new NodeInput.ForeignData(lineages(), () -> {
                foreign = null;
                Tasks.executeOrDrop(diskThread, this::recordAcceptance);
            }));
        }
        problems.check(Problem.GRACE_PERIOD, () -> Stream.ofNullable(foreign).map(this::problem));
    }

    private void recordAcceptance() {
        try {
            rule.self().write(storeDirectory);
        } catch (NodeStartException e) {
            log.atWarn().log("The next start waits for a member again. {}", e.getMessage());
        }
    }

    /** Whether the directory belongs to another cookie, and no member has accepted this node. */
    public boolean hasForeignData() {
        return foreign != null;
    }

    private Problem problem(DataOwner former) {
        return OwnerRule.problem(
                "directory",
                "The entries in the data directory " + config.dataDir(),
                former,
                "move " + storeDirectory + " away");
    }
}
