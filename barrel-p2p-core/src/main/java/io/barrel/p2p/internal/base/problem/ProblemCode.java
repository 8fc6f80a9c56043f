package io.barrel.p2p.internal.base.problem;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The kinds of problems. Their names in lower case are documented and stable. */
public enum ProblemCode {
    // The node and its cluster
    CHECK_FAILED("node"),
    NODE_STOPPED("node"),
    NODE_PAUSING("node"),
    NODE_ISOLATED("views"),
    NOT_JOINED("views"),
    MEMBER_SUSPECTED("members"),
    MEMBERS_LOST("node"),
    TOO_FEW_PEERS("views"),
    READY_NAME_WRONG("views"),
    DISCOVERY_FAILING("views"),
    ADDRESS_UNREACHABLE("views"),
    UPDATES_REFUSED("sync"),

    // Authentication
    PUBLIC_COOKIE("auth"),
    AUTHENTICATION_FAILING("auth"),
    CERTIFICATE_EXPIRING("auth"),
    KEYS_NOT_STORED("auth"),

    // Configuration
    CONFIGURATION_IGNORED("node"),
    FORCE_START("node"),
    GUARANTEE_WEAKENED("node"),
    CODEC_ARCHIVED("node"),
    NAME_CONFLICT("scope"),
    EVICTIONS_LOCAL("caches"),
    CACHE_DEGRADED("caches"),

    // What the application does not share with its other instances
    LOCAL_STATE("problems"),
    SCHEDULED_EVERYWHERE("problems"),

    // Calls and messages
    CALLS_FAILING("node"),
    MESSAGES_DROPPED("node"),
    LISTENER_BLOCKED("node"),
    PAYLOAD_NOT_SERIALIZABLE("problems"),

    // Replicated data
    NOT_SYNCHRONIZED("sync"),
    FOREIGN_DATA("sync"),
    TOMBSTONES_DROPPED("sync"),
    ENTRIES_SET_ASIDE("sync"),
    ENTRIES_IN_DOUBT("sync"),
    WRONG_CLOCK("sync"),
    STORE_FAILING("store"),
    STORE_DAMAGED("store"),
    CAPACITY_REACHED("sync"),
    DATA_UNREADABLE("sync"),

    // The database
    DATABASE_FAILING("database"),
    DATABASE_KEY_MISSING("database"),
    DATABASE_ROUTING("database"),
    DATABASE_DIVERGED("database"),
    DATABASE_COPIED("database"),
    DATABASE_SHARED("database"),
    DATABASE_UNVERIFIED("database"),
    NODE_UNREACHABLE("database"),

    // Work
    JOB_FAILING("schedules"),
    JOB_OVERRUNNING("schedules"),
    JOB_UNATTENDED("schedules"),
    JOB_CONFLICT("schedules"),
    REMINDERS_FAILED("reminders"),
    REMINDERS_OVERDUE("reminders"),
    REMINDERS_UNATTENDED("reminders"),
    RUNS_DELAYED("database"),
    EVENTS_DROPPED("events"),
    LOCK_ORPHANED("locks"),
    LEASE_UNAVAILABLE("leaders"),
    ELECTION_WITHOUT_LEADER("leaders"),
    LEADERSHIP_LISTENER_FAILED("leaders"),
    PARTITIONS_WITHOUT_OWNER("shards");

    private final String section;

    ProblemCode(String section) {
        this.section = section;
    }

    /** The section of the endpoint that shows the subject. */
    public String section() {
        return section;
    }

    /** The code as users see it. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Selects the subjects for which this code is acknowledged, by texts like {@code code} or {@code code:subject}. */
    public Predicate<String> acknowledgedBy(List<String> acknowledgements) {
        List<Problem.Key> keys = acknowledgements.stream()
                .flatMap(text -> Problem.Key.parse(text).stream())
                .filter(key -> key.code() == this)
                .toList();
        return subject -> keys.contains(new Problem.Key(this, null)) || keys.contains(new Problem.Key(this, subject));
    }

    /** A problem of this kind because of which work is not done, or data is at risk. */
    public Problem error(@Nullable String subject, String cause, String fix) {
        return new Problem(this, Problem.Severity.ERROR, subject, cause, fix, null, false, Map.of());
    }

    /** A problem of this kind that may pass by itself, or be intended. */
    public Problem warning(@Nullable String subject, String cause, String fix) {
        return new Problem(this, Problem.Severity.WARNING, subject, cause, fix, null, false, Map.of());
    }

    /** Advice of this kind: something that puts no data at risk, and that a healthy application may do on purpose. */
    public Problem advice(@Nullable String subject, String cause, String fix) {
        return new Problem(this, Problem.Severity.ADVICE, subject, cause, fix, null, false, Map.of());
    }
}
