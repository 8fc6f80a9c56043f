package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Settings;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;

/** Measures Spring Boot applications at ordinary rates, with each system in turn (benchmarks/README.md). */
public final class Paced {

    private Paced() {}

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Settings settings = Settings.ofSystem();
        List<Variant<Middleware>> variants = Variant.chosen(Middleware.class).stream()
                .filter(variant -> !operations(variant).isEmpty())
                .toList();
        Rounds.run(settings, variants, Deployment.SERVER + 1, List.of(), (variant, children, network, results) -> {
            Deployment deployment = Deployment.start(variant, children, PacedApplication.class);
            new PacedRun(deployment, network, operations(variant), settings.time(), results).run();
        });
    }

    private static List<Operation> operations(Variant<Middleware> variant) {
        return Chosen.of("bench.rows", Operation.class).stream()
                .filter(variant.system()::supports)
                .toList();
    }
}
