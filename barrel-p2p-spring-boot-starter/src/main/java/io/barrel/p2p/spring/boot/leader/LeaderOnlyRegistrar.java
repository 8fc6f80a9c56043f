package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.MethodRegistrar;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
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

    private final ConfigurableListableBeanFactory beans;
    private final Supplier<LeaderOnlyExecutor> work;

    /** By the name of each election, the method that asks for the strictest guarantee. */
    private final Map<String, Candidate> elections = new TreeMap<>();

    private record Candidate(String method, Guarantee guarantee) {}

    LeaderOnlyRegistrar(ConfigurableListableBeanFactory beans, Supplier<LeaderOnlyExecutor> work) {
        super(beans, LeaderOnly.class, PHASE);
        this.beans = beans;
        this.work = work;
    }

    @Override
    protected void found(Map<AnnotatedMethod, LeaderOnly> methods) {
        methods.forEach((method, annotation) -> {
            LeaderOnlyMethod.refuseLifecycleMethod(method);
            elections.merge(
                    LeaderOnlyMethod.of(method, annotation).election(),
                    new Candidate(method.name(), annotation.guarantee()),
                    LeaderOnlyRegistrar::stricter);
            if (!method.isAdvisedBy(LeaderOnlyInterceptor.class)) {
                throw method.invalid(
                        "would run on every node, because its bean has no proxy that checks for the leader",
                        "Do not let a post-processor depend on the bean, and use a context with auto-configuration.");
            }
        });
        if (!methods.isEmpty()) {
            MissingScheduler.refuse(beans, methods.keySet());
        }
    }

    private static Candidate stricter(Candidate one, Candidate other) {
        return one.guarantee() == Guarantee.EXCLUSIVE || other.guarantee() == Guarantee.BEST_EFFORT ? one : other;
    }

    @Override
    protected void registerAll() {
        elections.forEach((election, candidate) -> register(candidate.method(), () -> enter(election, candidate)));
    }

    private Subscription enter(String election, Candidate candidate) {
        String problem = "The @LeaderOnly method " + candidate.method() + " cannot take part in its election: ";
        try {
            return work.get().enter(election, candidate.guarantee());
        } catch (InvalidConfigurationException e) {
            throw new InvalidMethodException(
                    problem + e.getMessage(), "Provide what the guarantee needs, or remove it from the annotation.", e);
        } catch (IllegalArgumentException e) {
            throw new InvalidMethodException(
                    problem + e.getMessage(),
                    "Make the Candidacy a bean: its options then apply to the method too.",
                    e);
        }
    }

    @Override
    protected LeaderOnlyRegistrar of(ConfigurableApplicationContext child) {
        return new LeaderOnlyRegistrar(child.getBeanFactory(), work);
    }
}
