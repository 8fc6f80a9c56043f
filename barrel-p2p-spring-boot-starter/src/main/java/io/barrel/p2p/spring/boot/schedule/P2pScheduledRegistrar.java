package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.state.claim.GroupNames;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.internal.lifecycle.ReplicatedStateUser;
import io.barrel.p2p.spring.boot.internal.lifecycle.ScheduledWork;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.MethodRegistrar;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Declares the jobs of all {@link P2pScheduled} methods, and lists them for {@code /actuator/scheduledtasks}. */
final class P2pScheduledRegistrar extends MethodRegistrar<P2pScheduled>
        implements ReplicatedStateUser, ScheduledWork, ScheduledTaskHolder {

    /** Starts before the node, whose phase is far greater. */
    private static final int PHASE = 0;

    private static final GroupNames NAMES = new GroupNames("", "a job", Schedules.MAX_NAME);
    private static final String NAME_REMEDY = "Give each job a name of its own, such as name = \"invoices\".";

    private final Supplier<Schedules> schedules;
    private final boolean enabled;
    private final Map<String, ScheduledMethod> jobs = new TreeMap<>();
    private final Set<String> turnedOff = new TreeSet<>();

    P2pScheduledRegistrar(ConfigurableListableBeanFactory beans, Supplier<Schedules> schedules, boolean enabled) {
        super(beans, P2pScheduled.class, PHASE);
        this.schedules = schedules;
        this.enabled = enabled;
    }

    @Override
    protected void found(Map<AnnotatedMethod, P2pScheduled> methods) {
        methods.forEach((method, annotation) -> {
            String name = method.resolve("name", annotation.name(), NAMES::group, NAME_REMEDY);
            ScheduledMethod job = ScheduledMethod.of(method, annotation, name);
            if (job == null) {
                turnedOff.add(name);
            }
            ScheduledMethod other = job == null ? null : jobs.putIfAbsent(name, job);
            if (other != null) {
                throw method.invalid(
                        "has the same job name '" + name + "' as "
                                + other.method().name(),
                        NAME_REMEDY);
            }
        });
    }

    @Override
    public boolean usesState() {
        return !jobs.isEmpty();
    }

    @Override
    public List<String> names() {
        return List.copyOf(jobs.keySet());
    }

    @Override
    public Set<ScheduledTask> getScheduledTasks() {
        return enabled && isRunning()
                ? JobTask.describe(jobs.values(), schedules.get().jobs())
                : Set.of();
    }

    @Override
    protected void registerAll() {
        jobs.values().forEach(job -> register(job.method().name(), () -> declare(job)));
        turnedOff.forEach(
                name -> register("the job " + name, () -> schedules.get().turnOff(name)::close));
    }

    private Subscription declare(ScheduledMethod job) {
        job.job().publishLimit().run();
        try {
            return schedules.get().schedule(job.name(), job.recurrence(), job.options(), job.job())::close;
        } catch (InvalidConfigurationException e) {
            throw new InvalidMethodException(
                    "The @P2pScheduled method " + job.method().name() + " cannot be scheduled: " + e.getMessage(),
                    "Provide what the guarantee needs, or remove it from the annotation.",
                    e);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(e.getMessage(), e); // the application already has a job with that name
        }
    }

    @Override
    protected P2pScheduledRegistrar of(ConfigurableApplicationContext child) {
        return new P2pScheduledRegistrar(child.getBeanFactory(), schedules, enabled);
    }
}
