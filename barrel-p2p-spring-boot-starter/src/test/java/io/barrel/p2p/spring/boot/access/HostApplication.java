package io.barrel.p2p.spring.boot.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.spring.boot.LeanAutoConfigurations;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.TreeSet;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/** An application that answers each line of its input with a line. It also runs with the jars of the last release. */
@Import(LeanAutoConfigurations.class)
class HostApplication {

    public static void main(String[] arguments) throws IOException {
        PrintStream answers = System.out;
        System.setOut(System.err); // where the log goes
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(HostApplication.class)
                .web(WebApplicationType.NONE)
                .run(arguments)) {
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                answers.println(answer(context.getBean(BarrelP2p.class), line));
            }
        }
    }

    private static Object answer(BarrelP2p node, String request) {
        ReplicatedMap<String, String> map = node.maps().map("customers", MapFormat.TEXT, MapFormat.TEXT);
        return switch (request) {
            case "address" -> node.node().orElseThrow().self().address();
            case "members" -> node.roster().count(MemberStatus.ALIVE);
            case "keys" -> new TreeSet<>(map.snapshot().keySet());
            default ->
                map.put(request, "private")
                        .thenApply(stored -> "stored")
                        .toCompletableFuture()
                        .join();
        };
    }
}
