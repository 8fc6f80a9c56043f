package io.barrel.p2p.spring.boot.internal.local;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.function.SingletonSupplier;

/**
 * Reports what the beans of one context do not share with other instances of the application. While there is no other
 * instance, all findings are advice that is not logged. A finding stays, because every fix needs a restart. Request
 * threads set a volatile flag; the lock under which checks run guards the findings.
 */
public final class LocalState implements SmartInitializingSingleton {

    /** Defined in the context of every Spring test, whose other nodes are no instances of the application. */
    private static final String TEST_BEAN = "p2pTestDirectory";

    private final ConfigurableApplicationContext context;
    private volatile boolean sessionUsed;

    /** Creates the checks, which begin once all singletons exist. */
    public LocalState(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void afterSingletonsInstantiated() {
        Singletons beans = new Singletons(context.getBeanFactory());
        HibernateCaches hibernate = new HibernateCaches(beans);
        WebState web = new WebState(beans);
        BackgroundWork work = new BackgroundWork(beans, context.getEnvironment());
        List<Supplier<Stream<Problem>>> searches = List.of(
                hibernate::find,
                () -> web.sessions(sessionUsed),
                web::stompBroker,
                web::socketHandlers,
                web::graphQlSubscriptions,
                web::sessionRegistry,
                web::oidcLogout,
                web::authorizedClients,
                work::scheduledMethods,
                work::quartz,
                work::republishing);
        // Searched at the first poll, so that the start does not wait for it. Tests often turn scheduling off.
        SingletonSupplier<List<Problem>> neverRun = SingletonSupplier.of(work::withoutScheduler);
        context.getBeanProvider(BarrelP2p.class).ifUnique(node -> {
            searches.forEach(search -> addCheck(node, search));
            if (!context.containsBean(TEST_BEAN)) {
                node.problems().check(() -> context.isClosed() ? Stream.empty() : neverRun.obtain().stream());
            }
        });
    }

    /** Searches at each poll, because lazy beans and sessions appear later. Checks never run concurrently. */
    private void addCheck(BarrelP2p node, Supplier<Stream<Problem>> search) {
        boolean inTest = context.containsBean(TEST_BEAN);
        Map<@Nullable String, Problem> found = new LinkedHashMap<>();
        node.problems().check(() -> {
            if (!context.isClosed()) {
                search.get().forEach(finding -> found.put(finding.subject(), finding));
            }
            boolean harmless = found.isEmpty() || inTest || !OtherInstances.exist(node);
            return found.values().stream().map(finding -> harmless ? finding.dormant() : finding);
        });
    }

    void onSessionUsed() {
        sessionUsed = true;
    }

    /** Lets a native image read what the checks read. */
    public static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
            for (LibraryType type : LibraryType.values()) {
                hints.reflection()
                        .registerTypeIfPresent(
                                classLoader,
                                type.className,
                                MemberCategory.INVOKE_PUBLIC_METHODS,
                                MemberCategory.ACCESS_DECLARED_FIELDS);
            }
        }
    }
}
