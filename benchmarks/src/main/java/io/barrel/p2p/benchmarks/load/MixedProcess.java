package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.benchmarks.Holdings;
import io.barrel.p2p.benchmarks.Nodes;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.wire.NodeId;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * One of the nodes of {@link MixedLoad}. It takes its name, a directory and the contacts as arguments, and prints its
 * contact when it has joined. For each line of standard input it prints what the process holds, until the input ends.
 */
public final class MixedProcess {

    static final String CALLED = "called@mixed";
    static final String CALLER = "caller@mixed";
    static final String KILLED = "killed@mixed";

    private static final MessageHandler ECHO = MessageHandler.replying(Message::payload);

    private MixedProcess() {}

    /** Runs one of the processes. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> contacts = Arrays.asList(arguments).subList(2, arguments.length);
        try (BarrelP2p node = Nodes.create(NodeId.of(arguments[0]), Path.of(arguments[1]), contacts)) {
            node.messaging().handle("echo", ECHO);
            node.gossip().subscribe("news", broadcast -> {});
            node.start();
            while (!contacts.isEmpty() && node.membership().views().active().isEmpty()) {
                LockSupport.parkNanos(1_000_000);
            }
            System.out.println(Nodes.contact(node));
            if (arguments[0].equals(CALLER)) {
                MixedTraffic traffic = new MixedTraffic(node);
                answer(traffic::check);
                System.out.println(traffic.end());
            } else {
                answer(() -> {});
            }
        }
    }

    private static void answer(Runnable check) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (in.readLine() != null) {
            check.run();
            System.out.println(LoadProcess.usedHeap() + " | " + Holdings.now().cells());
        }
    }
}
