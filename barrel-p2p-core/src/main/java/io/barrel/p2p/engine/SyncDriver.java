package io.barrel.p2p.engine;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.node.NodeOutput;
import io.barrel.p2p.replica.SyncInput;
import io.barrel.p2p.replica.SyncOutput;
import io.barrel.p2p.replica.SyncView;
import io.barrel.p2p.store.DurableParts;
import io.barrel.p2p.store.StoreWriter;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the sync and hand-over outputs of durable state, and completes the calls that wait for them. On the loop,
 * unless noted.
 */
final class SyncDriver {

    private static final int MAX_WAITING = 65_536;

    private final NodeId self;
    private final Loop loop;
    private final Requests requests;
    private final StoreWriter store;
    private final Consumer<NodeInput> machine;
    private final Supplier<DurableParts> parts;
    private final SyncLog log;
    private final Limit limit = new Limit("calls that wait for the synchronization", MAX_WAITING);
    private final Limit stops = new Limit("hand-overs", 1);
    private final Set<Request<Boolean>> waiting = new LinkedHashSet<>();
    private @Nullable Request<Void> handOver;

    SyncDriver(
            NodeId self,
            Loop loop,
            Requests requests,
            StoreWriter store,
            Consumer<NodeInput> machine,
            Supplier<DurableParts> parts) {
        this.self = self;
        this.loop = loop;
        this.requests = requests;
        this.store = store;
        this.machine = machine;
        this.parts = parts;
        this.log = new SyncLog(self, loop, parts);
    }

    /** As {@link io.barrel.p2p.replica.PartPort#awaitSynchronized}. Any thread. */
    CompletableFuture<Boolean> awaitSynchronized(long timeoutMillis) {
        return isSynchronized()
                ? CompletableFuture.completedFuture(true)
                : submit(limit, request -> await(request, timeoutMillis));
    }

    private boolean isSynchronized() {
        return parts.get().phase() == SyncView.Phase.SYNCHRONIZED;
    }

    private void await(Request<Boolean> request, long timeoutMillis) {
        if (isSynchronized()) {
            request.complete(true);
            return;
        }
        waiting.add(request);
        if (timeoutMillis > 0) {
            loop.schedule(
                    () -> {
                        waiting.remove(request);
                        request.complete(false);
                    },
                    timeoutMillis);
        }
    }

    /**
     * Hands the durable state over, and blocks until that is done. Not on the loop; the node must have left.
     *
     * @param before run on the loop first, to apply the writes that were accepted
     */
    void handOver(Duration timeout, Runnable before, NodeRuntime runtime) {
        CompletableFuture<Void> ended = submit(stops, request -> {
            handOver = request;
            before.run();
            machine.accept(new NodeInput.HandOver(timeout.toMillis()));
        });
        try {
            runtime.await(ended, timeout.plusMillis(NodeEngine.GRACE));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            log.abandonedHandOver(e);
        } catch (ExecutionException | TimeoutException e) {
            log.abandonedHandOver(e);
        }
    }

    private <T> CompletableFuture<T> submit(Limit of, Consumer<Request<T>> begin) {
        return requests.submit(
                of,
                0,
                Request.Task.of(
                        begin,
                        full -> new IllegalStateException(self + " cannot wait: " + full),
                        () -> new IllegalStateException(self + " stopped")));
    }

    void carryOut(NodeOutput output) {
        if (output instanceof NodeOutput.OfSync of) {
            carryOut(of.part(), of.output());
        } else if (output instanceof NodeOutput.HandedOver result) {
            log.handedOver(result);
            if (handOver != null) {
                handOver.complete(null);
            }
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the part is told of the result
    private void carryOut(String part, SyncOutput output) {
        if (output instanceof SyncOutput.AwaitDisk request) {
            store.stored(part).whenComplete((done, failure) -> {
                NodeInput answer = new NodeInput.OfSync(part, new SyncInput.DiskAnswered(request, failure == null));
                requests.post(() -> machine.accept(answer));
            });
        } else if (output instanceof SyncOutput.SetAside aside) {
            store.setAside(part, aside.entries());
        } else if (output instanceof SyncOutput.Report report) {
            log.report(part, report.notice());
            if (isSynchronized()) {
                waiting.forEach(request -> request.complete(true));
                waiting.clear();
            }
        } else {
            throw new UnhandledCaseException(output);
        }
    }
}
