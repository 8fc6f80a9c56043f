package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.benchmarks.CommandClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The parent's side of a {@link LimitNode}. One thread asks, and each question has the timeout. */
final class NodeProcess {

    private final String name;
    private final CommandClient process;
    private final Duration timeout;

    private Usage lastReading = Usage.NONE;

    NodeProcess(String name, List<String> arguments, Path log, LimitSettings settings) throws IOException {
        this.name = name;
        this.process = new CommandClient(LimitNode.class, settings.options(), arguments, log);
        this.timeout = settings.timeout();
    }

    /** Begins to read what the node prints, on a thread that ends with the process. */
    void listen(Ledger ledger, Consumer<String> onSuspected) {
        process.listen(line -> onLine(line, ledger, onSuspected));
    }

    private void onLine(String line, Ledger ledger, Consumer<String> onSuspected) {
        String[] words = line.split(" ", 3);
        switch (words[0]) {
            case "ran" -> ledger.onRun(this, Integer.parseInt(words[1]), Long.parseLong(words[2]));
            case "suspected" -> onSuspected.accept(words[1]);
            default -> System.err.println(name + ": " + line); // the JVM itself, as with -Xlog
        }
    }

    String name() {
        return name;
    }

    String contact() throws Miss, InterruptedException {
        return ask("contact", timeout);
    }

    /** Whether the node sees that many live members and no suspect, is synchronized, and may take work. */
    boolean isReady(int members) throws Miss, InterruptedException {
        return Boolean.parseBoolean(ask("ready " + members, timeout));
    }

    /** Writes a range of items until the timeout, and returns those that were acknowledged. */
    BitSet write(int from, int to) throws Miss, InterruptedException {
        return decode(ask("write " + from + " " + to + " " + timeout.toMillis(), timeout.multipliedBy(2)));
    }

    BitSet inventory() throws Miss, InterruptedException {
        return decode(ask("inventory", timeout));
    }

    int work() throws Miss, InterruptedException {
        return Integer.parseInt(ask("work", timeout));
    }

    /** The bytes in the heap after a full collection. */
    long heap() throws Miss, InterruptedException {
        return Long.parseLong(ask("heap", timeout));
    }

    /** What the node has used since the last call, or since its start. */
    Usage takeUsage() throws Miss, InterruptedException {
        return advance(ask("usage", timeout));
    }

    /** Stops the node gracefully, and then answers as {@link #takeUsage} does. */
    Usage leave() throws Miss, InterruptedException {
        return advance(ask("leave", timeout));
    }

    /** Sends SIGKILL. */
    void kill() {
        process.kill();
    }

    private Usage advance(String reading) {
        Usage earlier = lastReading;
        lastReading = Usage.parse(reading);
        return lastReading.since(earlier);
    }

    private String ask(String command, Duration patience) throws Miss, InterruptedException {
        try {
            return process.ask(command).get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new Miss(name + " did not answer `" + command + "` in time", e);
        } catch (ExecutionException e) {
            throw new Miss(
                    name + " failed at `" + command + "`: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
    }

    private static BitSet decode(String items) {
        return BitSet.valueOf(Base64.getDecoder().decode(items));
    }
}
