package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.MethodRegistrar;
import io.barrel.p2p.spring.boot.internal.method.Registration;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Campaigns in the elections of all beans with {@link LeaderOnly} methods, including beans that were not created yet.
 */
final class LeaderOnlyRegistrar extends MethodRegistrar<LeaderOnly> {

    /** Starts before the node, whose phase is far greater. */
    private static final int PHASE = 0;

    private final Supplier<LeaderOnlyExecutor> work;

    /** The names of the elections, each with one of its methods, for messages. */
    private final Map<String, String> elections = new TreeMap<>();

    LeaderOnlyRegistrar(ConfigurableListableBeanFactory beans, Supplier<LeaderOnlyExecutor> work) {
        super(beans, LeaderOnly.class, PHASE);
        this.work = work;
    }

    @Override
    protected void found(Map<AnnotatedMethod, LeaderOnly> methods) {
        methods.forEach((method, annotation) -> {
            elections.putIfAbsent(LeaderOnlyMethod.of(method, annotation).election(), method.name());
            if (!method.isAdvisedBy(LeaderOnlyInterceptor.class)) {
                throw method.invalid(
                        "would run on every node, because its bean has no proxy that checks for the leader",
                        "Do not let a post-processor depend on the bean, and use a context with auto-configuration.",
                        null);
            }
        });
    }

    @Override
    protected List<Registration> registrations() {
        return elections.entrySet().stream()
                .map(election ->
                        new Registration(election.getValue(), () -> enter(election.getKey(), election.getValue())))
                .toList();
    }

    private Subscription enter(String election, String method) {
        try {
            return work.get().enter(election);
        } catch (IllegalArgumentException e) {
            throw new InvalidMethodException(
                    "The @LeaderOnly method " + method + " cannot take part in its election: " + e.getMessage(),
                    "Make the Candidacy a bean: its options then apply to the method too.",
                    e);
        }
    }

    @Override
    protected LeaderOnlyRegistrar of(ConfigurableApplicationContext child) {
        return new LeaderOnlyRegistrar(child.getBeanFactory(), work);
    }
}
