package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.disk.DataOwner;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.Lineages;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ties the tables to one cookie, by the {@link OwnerRule}. The thread that starts the node calls it first. Afterwards,
 * the methods that take a {@link SharedStore} run on the {@code -database} thread, and the loop ends a wait. What they
 * share is volatile.
 */
public final class TableOwnerCheck {

    private final BarrelP2pConfig config;
    private final OwnerRule rule;
    private final boolean directoryIsForeign;

    /** The former owner while this node waits for a member; otherwise null. */
    private volatile @Nullable DataOwner foreign;

    /** The owner as last read; null before that. */
    private volatile @Nullable DataOwner recorded;

    /** Read only if the tables or the directory are foreign. */
    private volatile Lineages lineages = Lineages.ofStore(Stream.empty());

    private volatile @Nullable Consumer<NodeInput> machine;

    /** Confined to the {@code -database} thread. */
    private boolean inUse;

    private boolean recordIsDue;

    public TableOwnerCheck(BarrelP2pConfig config, DirectoryOwnerCheck directory) {
        this.config = config;
        this.rule = new OwnerRule(config);
        this.directoryIsForeign = directory.hasForeignRecord();
    }

    /** Whether the tables are of this cookie, and hold a copy of the same data as a foreign directory. */
    boolean vouchFor(Lineages directory) {
        DataOwner owner = recorded;
        return owner != null
                && owner.sharesCookieWith(config.auth())
                && lineages.numbers().stream().anyMatch(directory::includes);
    }

    /**
     * Tells the machine, now or later, if it must not use the tables yet.
     *
     * @param inputs passes an input to the loop, from any thread
     */
    public void start(Consumer<NodeInput> inputs, Problems problems) {
        machine = inputs;
        hold();
        problems.check(Problem.GRACE_PERIOD, () -> Stream.ofNullable(foreign).map(TableOwnerCheck::problem));
    }

    /** Reads the owner. Blocks and fails as the store does. */
    void read(SharedStore store) {
        DataOwner owner = new DataOwner(config.clusterName(), store.cookieTags());
        if (owner.equals(recorded)) {
            return;
        }
        if (rule.isForeign(owner) || directoryIsForeign) {
            lineages = Lineages.ofStore(DurableStates.NAMES.stream().map(store::head));
        }
        PartConfigs.find(config.parts(), SharedStoreConfig.class)
                .ifPresent(database -> database.view().setHasOwnCookie(owner.sharesCookieWith(config.auth())));
        recorded = owner;
        if (rule.isForeign(owner)) {
            foreign = owner;
            hold();
        }
    }

    private void hold() {
        Consumer<NodeInput> inputs = machine;
        if (inputs != null && foreign != null) {
            inputs.accept(new NodeInput.ForeignData(lineages, () -> foreign = null));
        }
    }

    /** Precedes each call of the store, because the database may have been down at the start. */
    void require(SharedStore store) {
        if (recorded == null) {
            read(store);
        }
        if (foreign != null) {
            throw new IllegalStateException("the tables belong to another cookie");
        }
    }

    /**
     * Records this node's cookie in the tables. Called when a reconciliation begins, which shows that the cluster does
     * not refuse this node. Nodes that have begun to use the tables own them, even after a restore.
     */
    void claim(SharedStore store) {
        if (!inUse) {
            // Another application may have recorded its cookie since this node started.
            read(store);
            require(store);
            inUse = true;
            // A node that restarts with its old settings during a rotation leaves the new cookie on record.
            DataOwner owner = Objects.requireNonNull(recorded);
            recordIsDue = !rule.self().equals(owner) && !owner.hasRotatedFrom(config.auth());
        }
        if (recordIsDue && rule.isEnabled()) {
            store.setCookieTags(rule.self().cookieTags());
            recordIsDue = false;
        }
    }

    /** The tables may have lost their record, or have an older one. */
    void onRestored() {
        recordIsDue = true;
    }

    /** Whether the tables belong to another cookie, and no member has accepted this node. */
    public boolean hasForeignData() {
        return foreign != null;
    }

    private static Problem problem(DataOwner former) {
        return OwnerRule.problem(
                "database",
                "The tables of the database",
                former,
                "give this node its own database or barrel.p2p.cluster-name");
    }
}
