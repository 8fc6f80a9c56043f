package io.barrel.p2p;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A running node of the previous release or of today. Public and made of types of the JDK, because it is called across
 * class loaders. A table is a map, or a topic of reminders if its name is {@link #REMINDERS}.
 */
public interface StateNode {

    /** Its keys are names of reminders that are due in a year, its values their payloads. */
    String REMINDERS = "reminders";

    String name();

    String contact();

    /** Whether it has joined and is synchronized. */
    boolean isReady();

    /** Writes a key, or schedules a reminder. */
    CompletionStage<?> put(String table, String key, String value);

    /** Removes a key, or cancels a reminder. */
    CompletionStage<?> remove(String table, String key);

    Map<String, String> snapshot(String table);

    /** Runs a job each second until the node stops, which passes on the id of each occurrence. */
    void declareJob(Consumer<String> work);

    /** The times for which that job ran last, on any node. */
    List<Instant> jobRuns();

    /** Handles a topic by passing on the name of each reminder. */
    void handle(String topic, Consumer<String> work);

    /** Campaigns in one election until the node stops. The result says whether it leads. */
    BooleanSupplier campaign();

    /** Accepts files into a directory. Its handler fails for a name that exists there. */
    void acceptFiles(Path directory);

    /** Sends a file whose content is its name. */
    void sendFile(StateNode to, String file) throws IOException;

    /** Stops it gracefully. Does nothing the second time. */
    void stop();
}
