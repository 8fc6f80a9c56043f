package io.barrel.p2p.sample.deploy;

import java.nio.file.Path;
import org.springframework.boot.convert.DurationStyle;

/** How long the application may take from the signal to its end. */
final class StopTime {

    private static final int PHASES = 4;

    private StopTime() {}

    /** One phase each: leaving, the web server's requests, executors, and the hand-over. */
    static long longestSeconds() {
        String phase = DeployFiles.yaml(Path.of("src/main/resources/application.yaml"))
                .at("/spring/lifecycle/timeout-per-shutdown-phase")
                .asString();
        return PHASES * DurationStyle.detectAndParse(phase).toSeconds();
    }
}
