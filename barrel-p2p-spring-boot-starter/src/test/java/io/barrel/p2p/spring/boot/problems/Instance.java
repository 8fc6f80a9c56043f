package io.barrel.p2p.spring.boot.problems;

import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.LeanAutoConfigurations;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.mockito.stubbing.Answer;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One application of a {@link VirtualCluster}. Its host, data directory and settings outlast a restart. */
final class Instance {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

    final String name;
    final MemoryHost host;
    final Path dataDir;

    /** Whether this instance reaches its database. */
    volatile boolean databaseReachable = true;

    private final VirtualCluster cluster;
    private final Map<String, Object> properties = new HashMap<>();
    private List<Class<?>> sources = List.of();
    private Consumer<GenericApplicationContext> beans = context -> {};
    private @Nullable DataSource dataSource;
    private @Nullable EntryStore store;
    private final Map<String, ExecutorService> realThreads = new HashMap<>();
    private @Nullable String codec;
    private @Nullable EntryStore openStore;
    private @Nullable Consumer<Throwable> onFatalError;
    private volatile @Nullable Loop loop;
    private @Nullable ConfigurableApplicationContext context;
    private Instant startDeadline = Instant.MAX;

    Instance(VirtualCluster cluster, String name, MemoryHost host) {
        this.cluster = cluster;
        this.name = name;
        this.host = host;
        this.dataDir = cluster.directory.resolve(name);
        set(
                "spring.application.name=shop",
                "spring.main.banner-mode=off",
                "management.endpoints.web.exposure.include=p2p,health",
                "management.endpoint.p2p.access=unrestricted",
                "barrel.p2p.node-name=" + name + "@test",
                "barrel.p2p.cookie=the-secret-of-a-virtual-cluster",
                "barrel.p2p.data-dir=" + dataDir,
                "barrel.p2p.discovery.backends=static",
                "barrel.p2p.bind-address=" + host.address().host(),
                "barrel.p2p.listen-port=" + host.address().port(),
                "barrel.p2p.advertise-address=" + host.address());
    }

    /** Sets properties for the next starts, as {@code key=value}. A key alone removes the property. */
    Instance set(String... settings) {
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            properties.compute(parts[0], (key, old) -> parts.length == 2 ? parts[1] : null);
        }
        return this;
    }

    /** Replaces the application's configuration classes. */
    Instance sources(Class<?>... classes) {
        sources = List.of(classes);
        return this;
    }

    /** Replaces the callback that registers further beans. */
    Instance beans(Consumer<GenericApplicationContext> registrar) {
        beans = registrar;
        return this;
    }

    Instance database(VirtualDatabase database) {
        return database(database.dataSource(() -> databaseReachable));
    }

    Instance database(DataSource source) {
        dataSource = source;
        return set("barrel.p2p.jdbc.enabled=true");
    }

    /** Runs jobs on real threads, so that they can block. */
    Instance jobThreads(ExecutorService threads) {
        realThreads.put("jobs", threads);
        return this;
    }

    /** Likewise for the listeners to broadcasts. */
    Instance listenerThreads(ExecutorService threads) {
        realThreads.put("gossip", threads);
        return this;
    }

    /** Replaces SQLite in the data directory. */
    Instance store(EntryStore replacement) {
        store = replacement;
        return this;
    }

    /** Names the QUIC codec that the in-memory transport claims to use. */
    Instance codec(String nameAndVersion) {
        codec = nameAndVersion;
        return this;
    }

    /**
     * Sets the properties and runs the application, after stopping it if it runs. Without a database, its seed nodes
     * default to the running instances.
     */
    Instance start(String... settings) {
        stop();
        set(settings);
        Map<String, Object> all = new HashMap<>(properties);
        if (dataSource == null) {
            all.putIfAbsent(
                    "barrel.p2p.contact-nodes",
                    cluster.running().stream().map(Instance::address).collect(Collectors.joining(",")));
        }
        ApplicationContextInitializer<GenericApplicationContext> initializer = this::initialize;
        SpringApplicationBuilder application = new SpringApplicationBuilder(sources.toArray(Class<?>[]::new))
                .sources(Application.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .logStartupInfo(false)
                .properties(all)
                .initializers(initializer);
        host.revive();
        startDeadline = cluster.now().plus(START_TIMEOUT);
        try {
            cluster.runAs(this, () -> context = application.run());
        } finally {
            startDeadline = Instant.MAX;
        }
        return this;
    }

    private void initialize(GenericApplicationContext starting) {
        cluster.log.attach();
        starting.registerBean(
                "barrelP2p",
                BarrelP2p.class,
                () -> BarrelP2p.create(starting.getBean(BarrelP2pConfig.class), runtime()));
        DataSource source = dataSource;
        if (source != null) {
            starting.registerBean(DataSource.class, () -> source);
            starting.registerBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(source));
        }
        beans.accept(starting);
    }

    /** The host, with a real store, and with threads whose log lines can be told from those of other instances. */
    private NodeRuntime runtime() {
        return intercept(NodeRuntime.class, host, call -> {
            if (cluster.now().isAfter(startDeadline)) {
                startDeadline = Instant.MAX;
                throw new AssertionError(name + " does not finish its start. The log: " + cluster.log.lines());
            }
            if (call.getMethod().getName().equals("isForTests")) {
                return false;
            }
            Object result = call.proceed();
            if (result instanceof BoundTransport bound) {
                loop = bound.transport().loop();
                onFatalError = ((TransportConfig) call.getArguments()[0]).failed();
                return codec == null ? bound : new BoundTransport(withCodec(bound.transport()), bound.opener());
            } else if (result instanceof ExecutorService executor) {
                String pool = String.valueOf(call.getArguments()[0]);
                return attributed(realThreads.getOrDefault(pool.substring(pool.lastIndexOf('-') + 1), executor));
            } else if (result instanceof EntryStore) {
                Path directory = ((Path) call.getArguments()[0]).resolve(SqliteStore.DIRECTORY);
                openStore = store != null ? store : new SqliteStore(directory, host.clock(), "test");
                return openStore;
            }
            return result;
        });
    }

    private Transport withCodec(Transport transport) {
        return intercept(
                Transport.class,
                transport,
                call -> call.getMethod().getName().equals("quicCodec") ? Optional.ofNullable(codec) : call.proceed());
    }

    private ExecutorService attributed(ExecutorService executor) {
        return intercept(ExecutorService.class, executor, call -> {
            if (call.getArguments().length > 0 && call.getArguments()[0] instanceof Runnable task) {
                call.getArguments()[0] = (Runnable) () -> cluster.runAs(this, task);
            }
            return call.proceed();
        });
    }

    static <T> T intercept(Class<T> type, T target, MethodInterceptor interceptor) {
        ProxyFactory factory = new ProxyFactory(type, interceptor);
        factory.setTarget(target);
        return type.cast(factory.getProxy());
    }

    /** Shuts down gracefully. The first phase is run from here, because Spring would wait for it in real time. */
    void stop() {
        if (isRunning()) {
            cluster.runAs(this, () -> {
                CompletableFuture<Void> left = new CompletableFuture<>();
                SmartLifecycle leave = context().getBean("p2pLeaveLifecycle", SmartLifecycle.class);
                deferTimeouts(leave);
                leave.stop(() -> left.complete(null));
                cluster.join(left);
                context().close();
            });
            context = null;
            loop = null;
        }
    }

    /**
     * Lets each timeout of the leave begin only when as much virtual time has passed. It counts real time, so otherwise
     * a garbage collection would expire it while the virtual network stands still.
     */
    private void deferTimeouts(SmartLifecycle leave) {
        DelayScheduler real = (DelayScheduler) Objects.requireNonNull(ReflectionTestUtils.getField(leave, "timeouts"));
        DelayScheduler deferred = mock(DelayScheduler.class, delegatesTo(real));
        Answer<Future<?>> defer = call -> {
            FutureTask<Void> timeout = new FutureTask<>(call.getArgument(0), null);
            long millis = call.getArgument(1);
            cluster.after(Duration.ofMillis(millis), () -> {
                if (!timeout.isCancelled()) {
                    Future<?> unused = real.schedule(timeout, millis);
                }
            });
            return timeout;
        };
        Future<?> unused = doAnswer(defer).when(deferred).schedule(any(), anyLong());
        ReflectionTestUtils.setField(leave, "timeouts", deferred);
    }

    /** Ends without a word to the others. */
    void crash() {
        host.crash();
        cluster.runAs(this, () -> node().stop(Duration.ZERO));
        stop();
        Objects.requireNonNull(openStore).close();
    }

    /** Does what the real event loop does when a task throws an error. */
    void failLoop(Error error) {
        host.crash();
        Objects.requireNonNull(onFatalError).accept(error);
    }

    boolean isRunning() {
        return context != null;
    }

    boolean isOnLoop() {
        Loop own = loop;
        return own != null && own.inLoop();
    }

    String address() {
        return host.address().toString();
    }

    ConfigurableApplicationContext context() {
        return Objects.requireNonNull(context, () -> name + " does not run");
    }

    <T> T bean(Class<T> type) {
        return context().getBean(type);
    }

    BarrelP2p node() {
        return bean(BarrelP2p.class);
    }

    ReplicatedMap<String, String> map(String map) {
        return node().maps().map(map, MapFormat.TEXT, MapFormat.TEXT);
    }

    /** The problems and the advice of the endpoint's section. */
    List<JsonNode> problems() {
        List<JsonNode> entries = new ArrayList<>();
        cluster.runAs(this, () -> entries.addAll(problems(context())));
        return entries;
    }

    static List<JsonNode> problems(ApplicationContext application) {
        Object section = application
                .getBean(EndpointOperations.class)
                .call(OperationType.READ, "problems", null, Map.of(), false);
        JsonNode lists = JSON.valueToTree(section);
        return Stream.of("problems", "advice")
                .flatMap(list -> lists.required(list).valueStream())
                .toList();
    }

    /** How many problems of a code the meter counts. */
    double metered(ProblemCode code) {
        return bean(MeterRegistry.class).find("barrel.p2p.problems").tag("code", code.id()).gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }

    @Import(NeededAutoConfigurations.class)
    static class Application {}

    /** Ours and those that they build on. The whole class path of the tests would slow down every start. */
    static class NeededAutoConfigurations extends LeanAutoConfigurations {

        private static final Pattern NEEDED = Pattern.compile(
                "io\\.barrel\\..*|.*\\.(Aop|ApplicationAvailability|Cache|Endpoint"
                        + "|HealthContributorRegistry|HealthEndpoint|Jackson|Metrics|PropertyPlaceholder|SimpleMetricsExport|Ssl)AutoConfiguration");

        @Override
        protected boolean includes(String className) {
            return NEEDED.matcher(className).matches();
        }
    }
}
