package io.barrel.p2p.spring.boot.mistakes;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where a node calls application code, with the script that has it called there.
 *
 * <p>Not listed is code that only its caller's thread runs, such as a cache's loader or a {@code @LeaderOnly} method,
 * and the listener to a node's address, which never changes on loopback. It shares the dispatcher of subscribers.
 */
enum Place {
    EVENT_LISTENER(ListenerScripts::springEvent),
    APPLICATION_LISTENER(ListenerScripts::springEvent),
    EVENT_SUBSCRIBER(ListenerScripts::eventSubscriber),
    MAP_LISTENER(ListenerScripts::mapListener),
    MAP_FORMAT(ListenerScripts::mapFormat),
    EVICTION_LISTENER(ListenerScripts::evictionListener),
    BROADCAST_LISTENER(ListenerScripts::broadcastListener),
    BROADCAST_SUBSCRIBER(ListenerScripts::broadcastSubscriber),

    REQUEST_HANDLER(MessageScripts::requestHandler),
    ONE_WAY_HANDLER(MessageScripts::oneWayHandler),
    HANDLER_OF_BYTES(MessageScripts::handlerOfBytes),
    PAYLOAD_CONSTRUCTOR(MessageScripts::payloadConstructor),
    PAYLOAD_GETTER(MessageScripts::payloadGetter),
    SERVICE(MessageScripts::service),
    FUTURE_OF_SERVICE(MessageScripts::futureOfService),
    INSTANCE_CHOICE(MessageScripts::instanceChoice),

    CALLBACK_OF_REPLY(CallbackScripts::ofReply),
    CALLBACK_OF_MAP_WRITE(CallbackScripts::ofMapWrite),

    STREAM_HANDLER(StreamScripts::streamHandler),
    STREAM_SUBSCRIBER(StreamScripts::streamSubscriber),
    FILE_HANDLER(StreamScripts::fileHandler),

    JOB(ScheduleScripts::job),
    REMINDER_LISTENER(ScheduleScripts::reminderListener),
    RECURRENCE_OF_JOB(ScheduleScripts::recurrenceOfJob),
    RECURRENCE_OF_REMINDER(ScheduleScripts::recurrenceOfReminder),

    LEADERSHIP_LISTENER(ElectionScripts::leadershipListener),
    FIT_CHECK(ElectionScripts::fitCheck),
    LEASE_ARBITER(ElectionScripts::leaseArbiter),
    SHARD_ACQUIRED(ElectionScripts::shardAcquired),
    SHARD_RELEASING(ElectionScripts::shardReleasing),

    START_OF_OBSERVED_REQUEST(MeasurementScripts::observedRequest),
    STOP_OF_OBSERVED_REQUEST(MeasurementScripts::observedRequest),
    START_OF_OBSERVED_HANDLER(MeasurementScripts::observedHandler),
    STOP_OF_OBSERVED_HANDLER(MeasurementScripts::observedHandler),
    START_OF_OBSERVED_LISTENER(MeasurementScripts::observedListener),
    START_OF_OBSERVED_REMINDER(MeasurementScripts::observedReminder),
    METER_FILTER(MeasurementScripts::meterFilter),

    ADMISSION_POLICY(JoinScripts::admissionPolicy),
    DATAGRAM_RELAY(JoinScripts::datagramRelay),
    DISCOVERY_BACKEND(JoinScripts::discoveryBackend);

    @SuppressWarnings("ImmutableEnumChecker") // a static method
    final Consumer<Trial> script;

    Place(Consumer<Trial> script) {
        this.script = script;
    }

    /** Why that mistake makes no sense here; empty if it does. */
    Optional<String> reasonToOmit(Mistake mistake) {
        if (mistake.isThrown()) {
            return Optional.empty();
        }
        return switch (this) {
            case FUTURE_OF_SERVICE -> Optional.of("the thread that completes it is the application's own");
            case START_OF_OBSERVED_REQUEST -> Optional.of("it runs on the caller's own thread");
            case METER_FILTER -> Optional.of("it may run on the network thread, where nothing may wait");
            case RECURRENCE_OF_JOB, RECURRENCE_OF_REMINDER ->
                Optional.of("one plan asks it several times, as a single call")
                        .filter(reason -> mistake == Mistake.RESTORED_INTERRUPT);
            default -> Optional.empty();
        };
    }

    /** Whether the node pauses for a second or more between the calls, which no property changes. */
    boolean isSlow() {
        return switch (this) {
            case RECURRENCE_OF_JOB, RECURRENCE_OF_REMINDER -> true;
            case LEADERSHIP_LISTENER, FIT_CHECK, LEASE_ARBITER, SHARD_ACQUIRED, SHARD_RELEASING -> true;
            default -> false;
        };
    }

    /** Whether it is called on the one thread that delivers all events to the application. */
    boolean isOnEventThread() {
        return this == EVENT_LISTENER || this == APPLICATION_LISTENER || this == EVENT_SUBSCRIBER;
    }

    /** Whether the peer must have left for it to be called. */
    boolean needsHostAlone() {
        return this == DISCOVERY_BACKEND;
    }
}
