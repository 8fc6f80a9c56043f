package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Pair;
import io.barrel.p2p.benchmarks.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * Measures Spring Boot applications at ordinary rates, in their first and fifth minute, with each system in turn
 * (benchmarks/README.md). Needs Linux.
 */
public final class Paced {

    private final Settings settings = Settings.ofSystem();
    private final List<Variant> order = new ArrayList<>(Variant.chosen());
    private final Map<Operation, Results> tables = new EnumMap<>(Operation.class);

    private Paced() {
        for (Operation operation : Chosen.of("bench.rows", Operation.class)) {
            List<String> titles = order.stream()
                    .filter(variant -> variant.middleware().supports(operation))
                    .map(Variant::title)
                    .toList();
            if (!titles.isEmpty()) {
                tables.put(operation, new Results(titles));
            }
        }
    }

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        // Unlike the applications, redis-server does not end with its input.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        new Paced().run();
    }

    private void run() throws IOException, GeneralSecurityException {
        for (int round = 1; round <= settings.rounds(); round++) {
            for (Variant variant : order) {
                measure(variant);
                write(
                        variant.equals(order.get(order.size() - 1))
                                ? round + " rounds"
                                : round + " rounds, the last incomplete");
            }
            Collections.rotate(order, -1);
        }
        System.out.println(Files.readString(settings.output()));
    }

    private void measure(Variant variant) throws GeneralSecurityException {
        Map<Operation, Results> supported = new EnumMap<>(tables);
        supported.keySet().removeIf(operation -> !variant.middleware().supports(operation));
        if (supported.isEmpty()) {
            return;
        }
        Map<Operation, Results.Column> columns = new EnumMap<>(Operation.class);
        supported.forEach((operation, table) -> columns.put(operation, table.of(variant.title())));
        try (Children children = Children.create(settings, Deployment.options(variant.middleware()))) {
            new PacedRun(Deployment.start(variant, children), columns).run();
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(Paced.class).error("{} has failed", variant.title(), e);
            supported.values().forEach(table -> table.fail(variant.title(), e));
        }
    }

    private void write(String rounds) throws IOException {
        Files.createDirectories(settings.output().toAbsolutePath().getParent());
        Files.writeString(
                settings.output(),
                Pair.heading(rounds + ", " + PacedRun.description())
                        + tables.entrySet().stream()
                                .map(table -> "### " + table.getKey().title() + "\n\n"
                                        + table.getValue().markdown())
                                .collect(Collectors.joining("\n")));
    }
}
