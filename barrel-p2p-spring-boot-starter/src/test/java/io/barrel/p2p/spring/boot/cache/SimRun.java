package io.barrel.p2p.spring.boot.cache;

import static io.barrel.p2p.spring.boot.cache.SimScenario.ALL;
import static io.barrel.p2p.spring.boot.cache.SimScenario.ROWS;
import static io.barrel.p2p.spring.boot.cache.SimScenario.THREADS_PER_NODE;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.spring.boot.cache.SimScenario.Call;
import io.barrel.p2p.spring.boot.cache.SimScenario.Deliver;
import io.barrel.p2p.spring.boot.cache.SimScenario.DeliverAll;
import io.barrel.p2p.spring.boot.cache.SimScenario.Elapse;
import io.barrel.p2p.spring.boot.cache.SimScenario.Ending;
import io.barrel.p2p.spring.boot.cache.SimScenario.Reader;
import io.barrel.p2p.spring.boot.cache.SimScenario.Resume;
import io.barrel.p2p.spring.boot.cache.SimScenario.Start;
import io.barrel.p2p.spring.boot.cache.SimScenario.Step;
import io.barrel.p2p.spring.boot.cache.SimScenario.Transaction;
import io.barrel.p2p.spring.boot.cache.SimScenario.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.dao.ConcurrencyFailureException;

/** Plays a scenario up to its first fault. The database alone defines what is correct. */
final class SimRun {

    /** How often all nodes may read all rows before one such pass must do without a load. */
    private static final int MAX_PASSES_WITH_LOADS = 3;

    private static final Duration QUIET = Duration.ofSeconds(2);

    private final SimScenario scenario;
    private final SimNodes nodes;
    private final SimDatabase database;
    private final List<SimThread> threads = IntStream.range(0, SimNodes.COUNT * THREADS_PER_NODE)
            .mapToObj(i -> new SimThread(i / THREADS_PER_NODE, i % THREADS_PER_NODE))
            .toList();
    private final List<CompletableFuture<?>> calls = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private @Nullable String fault;

    /** Whether it was called. By Spring's contract its value is visible at once, also in a transaction. */
    private boolean putIfAbsent;

    private SimRun(SimScenario scenario, SimNodes nodes) {
        this.scenario = scenario;
        this.nodes = nodes;
        this.database = nodes.database();
    }

    static SimRun play(SimScenario scenario, SimNodes nodes) {
        SimRun run = new SimRun(scenario, nodes);
        try {
            run.play();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(run.toString(), e);
        } finally {
            run.threads.forEach(SimThread::close);
        }
        return run;
    }

    boolean failed() {
        return fault != null;
    }

    private void play() {
        nodes.reset();
        database.reset(scenario.snapshots(), this::logOfThread);
        for (Step step : scenario.steps()) {
            if (!failed()) {
                take(step);
            }
        }
        quiet();
        if (!failed()) {
            readUntilCached(scenario.reader());
        }
    }

    private void take(Step step) {
        if (step instanceof Start start) {
            SimNode node = nodes.all().get(start.thread() / THREADS_PER_NODE);
            threads.get(start.thread()).start(() -> run(node, start.work()), start.pauses());
        } else if (step instanceof Resume resume) {
            threads.get(resume.thread()).resume(resume.pauses());
        } else if (step instanceof Deliver deliver) {
            nodes.transfer();
            deliver(nodes.all().get(deliver.node()), deliver.index(), deliver.duplicate());
        } else if (step instanceof Elapse elapse) {
            log.add(elapse.duration().toSeconds() + " s pass");
            nodes.elapse(elapse.duration());
        } else if (step instanceof DeliverAll) {
            deliverAll();
        } else {
            quiet();
        }
    }

    private void run(SimNode node, Work work) {
        if (work instanceof Call call) {
            run(node, call);
        } else if (work instanceof Transaction transaction && transaction.ending() == Ending.FAILED_COMMIT) {
            assertThatExceptionOfType(ConcurrencyFailureException.class).isThrownBy(() -> run(node, transaction));
        } else {
            run(node, (Transaction) work);
        }
    }

    private void run(SimNode node, Transaction transaction) {
        node.newTransaction().executeWithoutResult(status -> {
            transaction.body().forEach(work -> run(node, work));
            if (transaction.ending() == Ending.ROLLBACK) {
                status.setRollbackOnly();
            } else if (transaction.ending() == Ending.FAILED_COMMIT) {
                database.failCommit();
            }
        });
    }

    private void run(SimNode node, Call call) {
        logOfThread("calls " + call.operation() + " for row " + call.row() + " (" + call.handle() + ")");
        putIfAbsent |= call.operation() == SimOperation.GET_LOAD_PUT_IF_ABSENT;
        IntPredicate own = database.ownVersions();
        calls.add(new SimCall(scenario, node, database, call, value -> returned(value, own)).run());
        logOfThread("returns");
    }

    private void returned(@Nullable Object value, IntPredicate own) {
        int version = SimValues.version(value);
        logOfThread("gets version " + version);
        if (version < 0 && !own.test(version) && !putIfAbsent) {
            fail("a call got version " + version + ", which another transaction rolls back");
        }
    }

    private void deliver(SimNode node, int index, boolean duplicate) {
        List<SimEvictions.Delivery> arrived = node.arrived();
        if (!arrived.isEmpty()) {
            int chosen = index % arrived.size();
            SimEvictions.Delivery delivery = duplicate ? arrived.get(chosen) : arrived.remove(chosen);
            log.add("node " + node.index() + " receives " + delivery.description());
            delivery.call().run();
        }
    }

    private void deliverAll() {
        nodes.transfer();
        for (SimNode node : nodes.all()) {
            while (!node.arrived().isEmpty()) {
                deliver(node, 0, false);
            }
        }
    }

    private void quiet() {
        threads.forEach(thread -> thread.resume(ALL));
        deliverAll();
        nodes.elapse(QUIET);
        log.add("quiet");
        if (calls.stream().anyMatch(call -> !call.isDone() || call.isCompletedExceptionally())) {
            fail("the future of a call has no result");
        }
        // On a thread of its own, so that these reads are not taken for the start of a later call.
        SimThread.runOnAnother(() -> nodes.all().forEach(this::compareWithDatabase));
    }

    private void compareWithDatabase(SimNode node) {
        for (int row = 0; row < ROWS; row++) {
            Object key = scenario.keys().of(row, node.index(), 0);
            int expected = SimValues.version(scenario.values().of(row, database.committed(row)));
            for (Cache cache : node.caches()) {
                Cache.ValueWrapper cached = cache.get(key);
                if (cached != null && SimValues.version(cached.get()) != expected) {
                    fail("node %d has version %d of row %d, the database has %d"
                            .formatted(node.index(), SimValues.version(cached.get()), row, expected));
                }
            }
        }
    }

    /** A cache that keeps nothing, or whose nodes evict each other for ever, is never outdated either. */
    private void readUntilCached(Reader reader) {
        if (reader.operation() == SimOperation.TYPED_GET_LOAD_PUT && scenario.values() == SimValues.NULLABLE) {
            return; // That code takes null for a miss.
        }
        if (reader.operation().putsInCode() && !scenario.keys().hasExactText()) {
            return; // Each put may be a change of any key of that type.
        }
        nodes.elapse(Duration.ofMinutes(2));
        for (int pass = 0; pass <= MAX_PASSES_WITH_LOADS; pass++) {
            int before = database.reads();
            for (int row = 0; row < ROWS; row++) {
                Call call = new Call(reader.operation(), reader.handle(), row, pass, 0);
                Work work = reader.transactional() ? new Transaction(Ending.COMMIT, List.of(call)) : call;
                for (int node = 0; node < SimNodes.COUNT; node++) {
                    take(new Start(node * THREADS_PER_NODE, work, ALL));
                    deliverAll();
                }
            }
            quiet();
            if (database.reads() == before) {
                return;
            }
        }
        fail("nodes that only read still load: " + reader);
    }

    private void fail(String description) {
        if (fault == null) {
            fault = description;
            log.add("FAULT: " + description);
        }
    }

    private void logOfThread(String line) {
        log.add(Thread.currentThread().getName() + " " + line);
    }

    /** The kinds of keys and values, and what happened. */
    @Override
    public String toString() {
        return "keys %s, values %s, %s%n%s"
                .formatted(
                        scenario.keys(),
                        scenario.values(),
                        scenario.snapshots() ? "repeatable read" : "read committed",
                        String.join(System.lineSeparator(), log));
    }
}
