package io.barrel.p2p.spring.boot;

import io.barrel.p2p.store.SyncState;
import io.barrel.p2p.store.SyncStatus;
import io.barrel.p2p.store.Synchronization;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.mockito.Mockito;

/** A synchronization whose state the test sets, and whose waiting takes no time. */
public final class MockSynchronization {

    public static final String PROBLEM = "the heap is too small";

    public volatile SyncState state = SyncState.SYNCHRONIZED;

    /** Whether it was synchronized before its present state. */
    public volatile boolean earlier;

    public volatile long setAside;
    public volatile Optional<String> missedRemovals = Optional.empty();

    /** How long callers have waited. */
    public volatile Duration waited = Duration.ZERO;

    /** Called with {@link #waited} while a caller waits. */
    public volatile Consumer<Duration> meanwhile = time -> {};

    private final SyncStatus status =
            Mockito.mock(SyncStatus.class, call -> switch (call.getMethod().getName()) {
                case "state" -> state;
                case "isSynchronized" -> state == SyncState.SYNCHRONIZED;
                case "hasBeenSynchronized" -> earlier || state == SyncState.SYNCHRONIZED;
                case "progress" -> state == SyncState.SYNCHRONIZED ? 1.0 : 0.25;
                case "horizon" -> Optional.of(Instant.parse("2025-12-23T03:04:05Z"));
                case "problem" -> Optional.of(PROBLEM).filter(problem -> state == SyncState.FULL);
                case "setAside" -> setAside;
                case "missedRemovals" -> missedRemovals;
                case "entries" -> 10L;
                case "expectedEntries" -> 40L;
                default -> Mockito.RETURNS_DEFAULTS.answer(call);
            });

    final Synchronization synchronization =
            Mockito.mock(Synchronization.class, call -> switch (call.getMethod().getName()) {
                case "status" -> status;
                case "await" -> await(call.getArgument(0));
                default -> Mockito.RETURNS_DEFAULTS.answer(call);
            });

    private synchronized boolean await(Duration time) {
        waited = waited.plus(time);
        meanwhile.accept(waited);
        return state == SyncState.SYNCHRONIZED;
    }
}
