package io.barrel.p2p.spring.boot.internal.lifecycle;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Whether the application accepts traffic, according to {@link ReadinessState}. Only {@code SpringApplication}
 * publishes that state: a context that was started in another way accepts traffic from the start. Any thread may call
 * it; its fields are volatile, and it takes no lock.
 */
public final class Readiness implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

    /** A bean that {@code SpringApplication} adds to the contexts that it starts. */
    private static final String ARGUMENTS = "springApplicationArguments";

    private final ApplicationContext context;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** Whether the state that was published last, by Spring Boot or the application, is to accept traffic. */
    private volatile boolean wanted;

    private volatile boolean held;
    /** The event of {@link #release}, which says nothing about what the application wants. */
    private volatile @Nullable AvailabilityChangeEvent<ReadinessState> released;

    /** Creates the readiness of the application with the given context. */
    public Readiness(ApplicationContext context) {
        this.context = context;
        this.wanted = !context.containsLocalBean(ARGUMENTS);
    }

    /** Whether the application accepts traffic now. */
    public boolean isAccepting() {
        return wanted && !held;
    }

    /** Whether the application is shutting down. Without a web server, it still counts as accepting traffic then. */
    boolean isClosing() {
        return context instanceof ConfigurableApplicationContext closeable && closeable.isClosed();
    }

    /** Calls a listener after each change, on the thread that caused it. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Whether the application is kept from accepting traffic. */
    public boolean isHeld() {
        return held;
    }

    /** Keeps an application from starting to accept traffic, whatever is published, until {@link #release}. */
    public void hold() {
        held = true;
    }

    /** Notifies listeners that the application does not accept traffic, after Spring Boot reported that it does. */
    public void publishHold() {
        AvailabilityChangeEvent.publish(context, this, ReadinessState.REFUSING_TRAFFIC);
    }

    /** Ends {@link #hold}. The application accepts traffic, unless it has published that it does not. */
    public void release() {
        held = false;
        if (wanted) {
            AvailabilityChangeEvent<ReadinessState> event =
                    new AvailabilityChangeEvent<>(context, ReadinessState.ACCEPTING_TRAFFIC);
            released = event;
            context.publishEvent(event);
            if (!wanted) {
                // The application has refused traffic meanwhile, and listeners may have got that event first.
                publishHold();
            }
        }
    }

    /** Ignores events of child contexts, such as the management server's, and those of {@link #publishHold}. */
    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        if (event.getSource() instanceof Readiness
                || (event.getSource() instanceof ApplicationContext source && !source.equals(context))) {
            return;
        }
        if (!event.equals(released)) {
            wanted = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
        }
        listeners.forEach(Runnable::run);
    }
}
