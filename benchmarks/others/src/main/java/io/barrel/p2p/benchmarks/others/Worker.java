package io.barrel.p2p.benchmarks.others;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;

/**
 * The program of the processes that talk to each other, each with one system. It answers each line on its standard
 * input with a line, and ends with its input, which also happens when the process that started it ends.
 */
public final class Worker {

    private Worker() {}

    /** What a process does. */
    interface Role {
        String answer(String request) throws Exception;
    }

    /** Arguments: the system, the kind of role, the directory that all processes know, and what the role takes. */
    public static void main(String[] arguments) {
        run(() -> role(arguments));
    }

    /** Creates the role, answers until the input ends, and halts the process. */
    static void run(Callable<Role> role) {
        PrintStream answers = System.out;
        System.setOut(System.err); // some systems print to it
        int status = 1;
        try {
            serve(role.call(), answers);
            status = 0;
        } catch (Exception e) {
            LoggerFactory.getLogger(Worker.class).error("This process has failed", e);
        } finally {
            Runtime.getRuntime().halt(status); // whatever the system still runs
        }
    }

    private static Role role(String[] arguments) throws Exception {
        Contender contender = Contender.valueOf(arguments[0]);
        Path directory = Path.of(arguments[2]);
        List<String> more = Arrays.asList(arguments).subList(3, arguments.length);
        return switch (arguments[1]) {
            case CalledRole.KIND -> CalledRole.start(contender, directory);
            case CallerRole.KIND -> CallerRole.start(contender, directory, more.get(0));
            case MemberRole.KIND -> new MemberRole(contender, Place.of(more, directory));
            default -> throw new IllegalArgumentException("not a role: " + arguments[1]);
        };
    }

    private static void serve(Role role, PrintStream answers) throws Exception {
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String request = requests.readLine(); request != null; request = requests.readLine()) {
            answers.println(role.answer(request));
        }
    }
}
