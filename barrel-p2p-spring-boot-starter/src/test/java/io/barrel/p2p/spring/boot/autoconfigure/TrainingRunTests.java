package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.NodeApplication;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.DefaultLifecycleProcessor;

/** Training ({@code spring.context.exit=onRefresh}) ends the JVM in {@link DefaultLifecycleProcessor#onRefresh}. */
@Tag("long")
class TrainingRunTests {

    @Test
    void dataDirectoryIsNotMadeBeforeATrainingRunEnds(@TempDir Path directory) {
        Path data = directory.resolve("data");

        try (NodeApplication application =
                NodeApplication.start(WebApplicationType.SERVLET, List.of(Observed.class), data)) {
            assertThat(application.context.getBean(EndOfTraining.class).dataExisted)
                    .isFalse();
            assertThat(data).isNotEmptyDirectory();
        }
    }

    static class Observed {

        @Bean
        EndOfTraining lifecycleProcessor(@Value("${barrel.p2p.data-dir}") String data) {
            return new EndOfTraining(Path.of(data));
        }
    }

    static final class EndOfTraining extends DefaultLifecycleProcessor {

        private final Path data;
        private boolean dataExisted = true;

        EndOfTraining(Path data) {
            this.data = data;
        }

        @Override
        public void onRefresh() {
            dataExisted = Files.exists(data);
            super.onRefresh();
        }
    }
}
