package io.barrel.p2p;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * The maps, reminders and jobs of a running node, of a release or of today. Public and made of types of the JDK, because it
 * is called across class loaders. A table is a map, or a topic of reminders if its name is {@link #REMINDERS}.
 */
public interface StateNode {

    /** Its keys are names of reminders that are due in a year, its values their payloads. */
    String REMINDERS = "reminders";

    String name();

    String contact();

    /** That release has no synchronization state. */
    boolean runsE3651f1();

    /** Whether it has joined, and is synchronized unless it runs e3651f1. */
    boolean isReady();

    /** Writes a key, or schedules a reminder. */
    CompletionStage<?> put(String table, String key, String value);

    /** Removes a key, or cancels a reminder. */
    CompletionStage<?> remove(String table, String key);

    CompletionStage<?> clear(String map);

    Map<String, String> snapshot(String table);

    /** Schedules a reminder that is due now, and handles its topic here. */
    CompletionStage<?> fire(String name);

    /** How many reminders of {@link #fire} have not finished. */
    long unfinished();

    /** Runs a job each second until the node stops. */
    void declareJob();

    /** The times for which that job ran last, on any node. */
    List<Instant> jobRuns();

    /** UDP payload that it has sent and received since its start. */
    long bytesTransferred();

    /** Entries on its disk, removals included. */
    long entriesOnDisk();

    /** Stops it gracefully. Does nothing the second time. */
    void stop();
}
