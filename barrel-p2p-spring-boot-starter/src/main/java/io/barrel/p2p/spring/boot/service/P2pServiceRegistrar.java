package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.client.service.LocalServices;
import io.barrel.p2p.internal.state.service.ServiceNames;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.AnnotationText;
import io.barrel.p2p.spring.boot.internal.method.BeanRegistrar;
import io.barrel.p2p.spring.boot.internal.method.MethodArgument;
import io.barrel.p2p.spring.boot.internal.method.ReplyWriter;
import io.barrel.p2p.spring.boot.internal.method.UniqueBean;
import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Offers the {@link P2pService} beans while the application accepts traffic. Before that, only this node can call them.
 * Spring's lifecycle and the threads that change the readiness call this registrar, and its monitor guards the
 * registrations. The services are collected before the start.
 */
final class P2pServiceRegistrar extends BeanRegistrar {

    private static final String REMEDY =
            "Give @P2pService a name, such as @P2pService(\"pricing\") or @P2pService(\"${app.service}\"), and metadata as"
                    + " \"key=value\".";

    private final ConfigurableListableBeanFactory beans;
    private final Supplier<ServiceRegistry> registry;
    private final Supplier<JsonMapper> mapper;
    private final Supplier<Readiness> readiness;
    private final Map<String, ExportedService> services = new LinkedHashMap<>();
    private final List<Subscription> local = new ArrayList<>();
    private boolean started;

    /**
     * Creates a registrar.
     *
     * @param beans the beans that are searched
     * @param registry the registry, resolved only if there is a service
     * @param mapper reads arguments and writes results, resolved only if there is a service
     * @param readiness reports whether the application accepts traffic; resolved once all singletons exist
     * @param phase the phase in which to offer services at the earliest, after everything that they need has started
     */
    P2pServiceRegistrar(
            ConfigurableListableBeanFactory beans,
            Supplier<ServiceRegistry> registry,
            Supplier<JsonMapper> mapper,
            Supplier<Readiness> readiness,
            int phase) {
        super(beans, P2pService.class, phase);
        this.beans = beans;
        this.registry = registry;
        this.mapper = mapper;
        this.readiness = readiness;
    }

    @Override
    public void afterSingletonsInstantiated() {
        super.afterSingletonsInstantiated();
        readiness.get().onChange(this::syncWithReadiness);
    }

    @Override
    public synchronized void start() {
        started = true;
        if (!services.isEmpty() && registry.get() instanceof LocalServices localServices) {
            services.forEach((name, service) -> local.add(localServices.registerLocally(name, service)));
        }
        syncWithReadiness();
    }

    @Override
    public synchronized void stop() {
        started = false;
        syncWithReadiness();
    }

    @Override
    public synchronized boolean isRunning() {
        return started;
    }

    private synchronized void syncWithReadiness() {
        boolean offer = started && readiness.get().isAccepting();
        if (offer && !super.isRunning()) {
            super.start();
        } else if (!offer && super.isRunning()) {
            super.stop();
        }
        if (offer || !started) {
            local.forEach(Subscription::close);
            local.clear();
        }
    }

    @Override
    protected void scan(String bean, Class<?> type) {
        Class<?> declared = ClassUtils.getUserClass(type);
        P2pService annotation = AnnotatedElementUtils.getMergedAnnotation(declared, P2pService.class);
        if (annotation == null) {
            refuseAnnotatedSupertype(bean, declared);
            return;
        }
        String owner = "The @P2pService bean '" + bean + "'";
        ServiceContract contract = ServiceContract.ofBean(owner, declared, annotation.type());
        Map<String, String> metadata = new HashMap<>();
        String name = checked(owner, annotation, metadata);
        JsonCalls calls = new JsonCalls(Objects.requireNonNull(UniqueBean.neededBy(owner, mapper)), beans);
        Map<Signature, ExportedService.Method> methods = new HashMap<>();
        contract.methods().forEach((signature, method) -> methods.put(signature, bind(bean, declared, method, calls)));
        ExportedService service = new ExportedService(
                declared.getSimpleName() + " of bean '" + bean + "'",
                metadata,
                contract.text(),
                methods,
                annotation.ordered());
        ExportedService other = services.putIfAbsent(name, service);
        if (other != null) {
            throw new InvalidMethodException(
                    owner + " offers the service '" + name + "', and so does " + other.bean(),
                    "Give each its own name: a node can offer a service only once.",
                    null);
        }
    }

    /**
     * Refuses a bean whose annotation is only on an interface or abstract class. Ignores clients, which are proxies,
     * and a fallback beside the real service.
     */
    private void refuseAnnotatedSupertype(String bean, Class<?> type) {
        Object source = MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY)
                .get(P2pService.class)
                .getSource();
        if (source instanceof Class<?> above
                && Modifier.isAbstract(above.getModifiers())
                && !Proxy.isProxyClass(type)
                && !isOffered(above)) {
            String problem = "The bean '" + bean + "' is not offered as a service, because @P2pService is not"
                    + " inherited from " + above.getSimpleName();
            String remedy = "Move @P2pService to the bean's class, " + ClassUtils.getShortName(type)
                    + ", or remove it if the bean is no service.";
            if (!mayStandInForClient(type, above)) {
                throw new InvalidMethodException(problem, remedy, null);
            }
            IgnoredConfiguration.report(beans, bean, problem + ".", remedy);
        }
    }

    /** Whether a bean may be a test's stub or mock of a client, or may wrap a client. */
    private static boolean mayStandInForClient(Class<?> type, Class<?> service) {
        List<ResolvableType> held = new ArrayList<>();
        ReflectionUtils.doWithFields(type, field -> held.add(ResolvableType.forField(field, type)));
        return type.isSynthetic()
                || type.isAnonymousClass()
                || type.getName().contains("$MockitoMock$")
                || held.stream()
                        .flatMap(field ->
                                Stream.of(field.toClass(), field.getGeneric().toClass()))
                        .anyMatch(each -> each == service || each == P2pClients.class);
    }

    @Override
    protected void scanInParent(String bean, Class<?> type) {
        Class<?> declared = ClassUtils.getUserClass(type);
        if (AnnotatedElementUtils.isAnnotated(declared, P2pService.class)
                && beans.getBeanNamesForType(declared, true, false).length == 0) {
            throw new InvalidMethodException(
                    "The @P2pService bean '" + bean + "' cannot be called, because it is in the parent of the context"
                            + " that has the node",
                    "Move the bean into that context.",
                    null);
        }
    }

    private boolean isOffered(Class<?> supertype) {
        return Stream.of(beans.getBeanNamesForType(supertype, true, false))
                .map(bean -> beans.getType(bean, false))
                .anyMatch(type -> type != null
                        && !type.equals(supertype)
                        && AnnotatedElementUtils.isAnnotated(ClassUtils.getUserClass(type), P2pService.class));
    }

    /** Checks the annotation. Returns the name and adds the metadata to the map. */
    private String checked(String owner, P2pService annotation, Map<String, String> metadata) {
        try {
            for (String pair : annotation.metadata()) {
                AnnotationText.resolve(beans, pair, resolved -> add(metadata, resolved));
            }
            return AnnotationText.resolve(
                    beans, annotation.name(), resolved -> ServiceNames.require(resolved, metadata));
        } catch (IllegalArgumentException | BeansException e) {
            throw new InvalidMethodException(
                    owner + " cannot offer the service '" + annotation.name() + "': " + e.getMessage(), REMEDY, e);
        }
    }

    private static void add(Map<String, String> metadata, String pair) {
        int separator = pair.indexOf('=');
        if (separator < 1) {
            throw new IllegalArgumentException("its metadata '" + pair + "' is not of the form key=value");
        }
        String key = pair.substring(0, separator);
        if (metadata.putIfAbsent(key, pair.substring(separator + 1)) != null) {
            throw new IllegalArgumentException("its metadata has '" + key + "' twice");
        }
    }

    private ExportedService.Method bind(String bean, Class<?> declared, ServiceMethod method, JsonCalls calls) {
        AnnotatedMethod called = new AnnotatedMethod(beans, bean, declared, method.method(), P2pService.class);
        List<MethodArgument<JsonCalls.Call>> arguments = new ArrayList<>();
        for (Type type : method.parameters()) {
            int index = arguments.size();
            boolean required = called.refusesNull(index);
            arguments.add(call -> {
                Object argument = calls.argument(call, index, type);
                if (argument == null && required) {
                    throw new PayloadException("argument " + (index + 1) + " of " + call.method() + " is null", null);
                }
                return argument;
            });
        }
        calls.check(method, true);
        Type returned = method.returned().type();
        return new ExportedService.Method(
                called.bind(arguments),
                ReplyWriter.redacting(value -> calls.result(value, returned)),
                calls.exceptions(method));
    }

    @Override
    protected void registerAll() {
        services.forEach((name, service) ->
                register(service.bean(), () -> registry.get().register(name, service.metadata(), service)));
    }

    @Override
    protected P2pServiceRegistrar of(ConfigurableApplicationContext child) {
        Readiness ofChild = new Readiness(child);
        child.addApplicationListener(ofChild);
        return new P2pServiceRegistrar(child.getBeanFactory(), registry, mapper, () -> ofChild, getPhase());
    }
}
