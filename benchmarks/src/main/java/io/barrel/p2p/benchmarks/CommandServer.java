package io.barrel.p2p.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The child's side of a {@link CommandClient}. It reads lines of an id, a command and its arguments, and answers each
 * with {@code answer} or {@code failure}, the id and a text.
 */
public final class CommandServer {

    private static final Logger log = LoggerFactory.getLogger(CommandServer.class);

    /** Executes commands, concurrently. */
    public interface Handler {

        /** Returns the answer, whose text must be one line. */
        Object answer(String command, List<String> arguments) throws InterruptedException;
    }

    private CommandServer() {}

    /** Serves until the standard input ends. */
    public static void serve(Handler handler) throws IOException {
        Executor commands = Executors.newCachedThreadPool();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            List<String> words = List.of(line.split(" "));
            commands.execute(() -> {
                try {
                    Object answer = handler.answer(words.get(1), words.subList(2, words.size()));
                    System.out.println("answer " + words.get(0) + " " + answer);
                } catch (InterruptedException | RuntimeException e) {
                    log.error("{} has failed", words, e);
                    System.out.println("failure " + words.get(0) + " " + e);
                }
            });
        }
    }
}
