package io.barrel.p2p.internal.client.service;

import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.base.text.EditDistance;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.client.ServicePort;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.state.service.ServiceCommand;
import io.barrel.p2p.internal.state.service.ServiceNames;
import io.barrel.p2p.internal.state.service.ServiceReplica;
import io.barrel.p2p.internal.state.service.ServiceView;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.service.NoSuchServiceException;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link ServiceRegistry}. After a restart the node offers its services again.
 *
 * <p>Any thread may call it; its state is in concurrent collections. The map of offered services is also the lock that
 * keeps a start from offering one that was closed, and the random generator is its own lock.
 */
public final class ServiceRegistryClient implements ServiceRegistry, LocalServices, Capability {

    /** How long after the start the first contact may be dialled: its name is looked up before. */
    private static final Duration FIRST_CONTACT = Duration.ofSeconds(3);

    /** How long a message without a reply waits until it is known which members offer the service. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.service.ServiceRegistryClient");

    private final Supplier<Optional<? extends ServicePort>> running;
    private final Messaging messaging;
    private final HandlerRegistry handlers;
    private final RandomGenerator random;
    private final Set<ServiceCall> repeatables = ConcurrentHashMap.newKeySet();
    private final Map<String, Map<String, String>> offered = new ConcurrentHashMap<>();
    private final NotRunning notRunning;
    private final FailureReporter failures;
    private final LongSupplier nanos;
    private final DeferredServiceCalls deferred;
    private volatile long startedNanos;

    /**
     * The services that the currently running node knows.
     *
     * @param running the running node; empty while none runs
     * @param handlers kept over restarts of the node
     * @param random chooses among instances whose distance is not known
     * @param nanos a clock that never goes back
     * @param withContext wraps a task so that it runs on another thread with the context of the current one
     */
    public ServiceRegistryClient(
            Supplier<Optional<? extends ServicePort>> running,
            Messaging messaging,
            HandlerRegistry handlers,
            RandomGenerator random,
            NotRunning notRunning,
            LongSupplier nanos,
            UnaryOperator<Runnable> withContext,
            FailureReporter failures) {
        this.running = running;
        this.messaging = messaging;
        this.handlers = handlers;
        this.random = random;
        this.notRunning = notRunning;
        this.failures = failures;
        this.nanos = nanos;
        this.deferred = new DeferredServiceCalls(this::mayBeKnownSoon, nanos, withContext);
    }

    @Override
    public void onStarted() {
        startedNanos = nanos.getAsLong();
        synchronized (offered) {
            offered.forEach(this::offer);
        }
    }

    @Override
    public void onStopped() {
        deferred.awaitIdle();
    }

    /** Logs it if the service is refused, because no caller waits for the answer. */
    @SuppressWarnings("FutureReturnValueIgnored") // logging does not fail
    private void offer(String service, Map<String, String> metadata) {
        running.get()
                .ifPresent(node -> node.submit(new ServiceCommand.Offer(service, metadata))
                        .handle((answer, failure) -> {
                            if (failure != null || answer.outcome() != CommandResult.Outcome.DONE) {
                                String reason =
                                        failure == null ? answer.detail() : String.valueOf(failure.getMessage());
                                log.atWarn()
                                        .addKeyValue("serviceName", service)
                                        .log("The service {} is not offered: {}", service, reason);
                            }
                            return answer;
                        }));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // fails only if the node stops, and then nothing is offered
    private void withdraw(String service) {
        running.get().ifPresent(node -> node.submit(new ServiceCommand.Withdraw(service)));
    }

    private static ServiceView view(ServicePort node) {
        return node.state(ServiceReplica.NAME, ServiceReplica.class).view();
    }

    @Override
    public Subscription register(String service, Map<String, String> metadata, MessageHandler handler) {
        ServiceNames.require(service, metadata);
        Subscription handling = handlers.add(ServiceNames.address(service), handler);
        offered.put(service, Map.copyOf(metadata));
        offer(service, Map.copyOf(metadata));
        AtomicBoolean closed = new AtomicBoolean();
        return () -> {
            // Only once: before a second call, other code may have registered the service again.
            if (closed.compareAndSet(false, true)) {
                synchronized (offered) {
                    offered.remove(service);
                    withdraw(service);
                }
                handling.close();
            }
        };
    }

    @Override
    public Subscription registerLocally(String service, MessageHandler handler) {
        ServiceNames.require(service, Map.of());
        return handlers.addLocal(
                ServiceNames.address(service),
                handler,
                from -> running.get().filter(node -> node.isSelf(from)).isPresent());
    }

    private boolean isLocal(String service) {
        return handlers.hasLocal(ServiceNames.address(service));
    }

    /** The instances to call. Those of this node count before the loop lists them, local ones if there is no other. */
    private List<ServiceInstance> callable(String service) {
        ServicePort node = running.get().orElse(null);
        if (node == null) {
            return List.of();
        }
        // Read first: a local service ends after it was registered.
        boolean local = isLocal(service);
        Map<String, String> localMetadata = offered.get(service);
        List<ServiceInstance> listed = view(node).lookup(service);
        boolean add = listed.isEmpty()
                ? localMetadata != null || local
                : localMetadata != null && !node.isSelf(listed.get(0).node());
        if (!add) {
            return listed;
        }
        ServiceInstance self = new ServiceInstance(
                service, node.name(), localMetadata == null ? Map.of() : localMetadata, Instant.EPOCH);
        return Stream.concat(Stream.of(self), listed.stream()).toList();
    }

    /** A call that this node can handle itself keeps half of its time for that. */
    private Duration maxWait(String service, Duration timeout) {
        return isLocal(service) ? timeout.dividedBy(2) : timeout;
    }

    @Override
    public List<ServiceInstance> lookup(String service) {
        warnIfNotRunning();
        return instances(service);
    }

    private void warnIfNotRunning() {
        if (running.get().isEmpty()) {
            notRunning.warnIfNotStarted("look up services");
        }
    }

    private List<ServiceInstance> instances(String service) {
        ServicePort node = running.get().orElse(null);
        return node == null ? List.of() : view(node).lookup(service);
    }

    @Override
    public Optional<ServiceInstance> whereis(String service) {
        warnIfNotRunning();
        return preferred(instances(service));
    }

    private Optional<ServiceInstance> preferred(List<ServiceInstance> instances) {
        return instances.isEmpty() ? Optional.empty() : Optional.of(nearest(unsuspected(instances)));
    }

    private List<ServiceInstance> unsuspected(List<ServiceInstance> instances) {
        ServicePort node = running.get().orElse(null);
        return node == null || instances.size() == 1 ? instances : unsuspected(instances, node::isSuspected);
    }

    /** The instances that are not suspected; all if every one is. */
    static List<ServiceInstance> unsuspected(List<ServiceInstance> instances, Predicate<NodeId> suspected) {
        List<ServiceInstance> unsuspected = instances.stream()
                .filter(instance -> !suspected.test(instance.node()))
                .toList();
        return unsuspected.isEmpty() ? instances : unsuspected;
    }

    private ServiceInstance nearest(List<ServiceInstance> instances) {
        ServicePort node = running.get().orElse(null);
        if (node == null
                || instances.size() == 1
                || node.isSelf(instances.get(0).node())) {
            return instances.get(0);
        }
        ServiceInstance nearest = null;
        long minRtt = Long.MAX_VALUE;
        for (ServiceInstance instance : instances) {
            long rtt = node.rttNanos(instance.node());
            if (rtt > 0 && rtt < minRtt) {
                nearest = instance;
                minRtt = rtt;
            }
        }
        return nearest == null ? instances.get(randomIndex(instances.size())) : nearest;
    }

    private int randomIndex(int size) {
        synchronized (random) {
            return random.nextInt(size);
        }
    }

    @Override
    public Set<String> services() {
        warnIfNotRunning();
        return running.get().map(node -> view(node).services()).orElse(Set.of());
    }

    @Override
    public CompletionStage<ByteBuffer> call(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout) {
        return call(service, payload, context, timeout, this::nearest, false);
    }

    @Override
    public CompletionStage<ByteBuffer> call(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout, InstanceChoice choice) {
        return call(service, payload, context, timeout, choice, false);
    }

    @Override
    public CompletionStage<ByteBuffer> callRepeatable(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout) {
        return call(service, payload, context, timeout, this::nearest, true);
    }

    @Override
    public CompletionStage<ByteBuffer> callRepeatable(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout, InstanceChoice choice) {
        return call(service, payload, context, timeout, choice, true);
    }

    private CompletionStage<ByteBuffer> call(
            String service,
            ByteBuffer payload,
            Map<String, String> context,
            Duration timeout,
            InstanceChoice choice,
            boolean idempotent) {
        return awaitable(deferred.call(service, payload, maxWait(service, timeout), timeout, (sent, left) -> {
            List<ServiceInstance> instances = callable(service);
            if (instances.isEmpty()) {
                return CompletableFuture.failedFuture(noSuchService(service));
            }
            InstanceChoice suspectsLast = others -> choice.choose(unsuspected(others));
            ServiceCall call =
                    new ServiceCall(messaging, instances, sent, context, left, suspectsLast, idempotent, nanos);
            return idempotent ? startIdempotent(call) : call.start();
        }));
    }

    private <T> CompletionStage<T> awaitable(CompletionStage<T> result) {
        ServicePort node = running.get().orElse(null);
        return node == null ? result : node.awaitable(result.toCompletableFuture());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task does not fail
    private CompletableFuture<ByteBuffer> startIdempotent(ServiceCall call) {
        CompletableFuture<ByteBuffer> reply = call.start();
        repeatables.add(call);
        reply.whenComplete((value, failure) -> repeatables.remove(call));
        return reply;
    }

    /** Handles an event of the cluster without blocking. A failover calls application code, on that executor. */
    public void onEvent(NodeEvent event, Executor failovers) {
        if (event instanceof MemberSuspected suspected) {
            repeatables.forEach(call -> call.onSuspected(suspected.node(), failovers));
        }
    }

    private NoSuchServiceException noSuchService(String service) {
        return whyUnknown()
                .map(reason -> new NoSuchServiceException(service, reason))
                .orElseGet(() -> new NoSuchServiceException(service)
                        .withHint(EditDistance.suggest(service, services().stream())));
    }

    /** Why this node may not know which members offer a service; empty if it knows. */
    private Optional<String> whyUnknown() {
        ServicePort node = running.get().orElse(null);
        if (node == null) {
            return Optional.of(notRunning.reason());
        }
        return (node.isJoining() || node.isCatchingUp())
                ? Optional.of("this node is joining the cluster and does not know yet who offers it. Wait for its"
                        + " ServiceRegistered event")
                : Optional.empty();
    }

    /** Whether no instance of a service is known, but this node is new and still learning what the cluster offers. */
    private boolean mayBeKnownSoon(String service) {
        ServicePort node = running.get().orElse(null);
        return node != null
                && view(node).lookup(service).isEmpty()
                && !offered.containsKey(service)
                && (node.isCatchingUp()
                        || (node.isJoining() && nanos.getAsLong() - startedNanos < FIRST_CONTACT.toNanos()));
    }

    @Override
    public CompletionStage<Void> cast(String service, ByteBuffer payload) {
        return cast(service, payload, Map.of());
    }

    @Override
    public CompletionStage<Void> cast(String service, ByteBuffer payload, Map<String, String> context) {
        return deferred.call(service, payload, MAX_WAIT, (sent, left) -> {
            ServiceInstance instance = preferred(callable(service)).orElse(null);
            if (instance == null) {
                whyUnknown().ifPresent(reason -> notRunning.warn("call " + service, reason));
                return CompletableFuture.failedFuture(
                        failures.callFailed(Kind.SEND, ServiceNames.address(service), noSuchService(service)));
            }
            return messaging.send(instance.node(), ServiceNames.address(service), sent, context);
        });
    }
}
