package io.barrel.p2p.spring.boot.jdbc.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;

/**
 * The bean that answers an {@link ApplicationProcess}, in the place of a web server. Standard input has lines of
 * {@code <id> <words>}, standard output lines of {@code <id> ok|failed <text>}.
 */
public interface Commands {

    /** Carries out a command, on a thread of its own, and returns one line. */
    String execute(List<String> words) throws Exception;

    /** Runs an application that has such a bean. It ends with its standard input, so that it outlives no test. */
    static void serve(Class<?> application, String[] arguments) throws IOException {
        PrintStream answers = System.out;
        System.setOut(System.err);
        Commands commands = SpringApplication.run(application, arguments).getBean(Commands.class);
        ExecutorService threads = Executors.newCachedThreadPool();
        answers.println(ApplicationProcess.STARTED + " ok ");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            List<String> words = List.of(line.split(" ", -1));
            threads.execute(
                    () -> answers.println(words.get(0) + " " + commands.answer(words.subList(1, words.size()))));
        }
        Runtime.getRuntime().halt(0);
    }

    private String answer(List<String> words) {
        try {
            return "ok " + execute(words);
        } catch (Exception e) {
            String cause = e.toString().replace('\n', ' ');
            LoggerFactory.getLogger(Commands.class).info("{} failed: {}", words, cause);
            return "failed " + cause;
        }
    }
}
