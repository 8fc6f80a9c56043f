package com.example.chat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** Instances that start one after another and are used as soon as they are ready. Their logs stay in {@code target}. */
final class Cluster implements AutoCloseable {

    static {
        Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval(Duration.ofMillis(25));
    }

    final List<Instance> instances = new ArrayList<>();

    void start(String name, int size, String... jvmOptions) throws IOException {
        Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), name + "-");
        for (int i = 0; i < size; i++) {
            Instance instance = new Instance(directory.resolve("instance-" + i), List.of(jvmOptions));
            instance.start();
            instances.add(instance);
            instance.awaitReady();
        }
    }

    /** Wraps around, so that one script runs on any number of instances. */
    Instance get(int index) {
        return instances.get(index % instances.size());
    }

    @Override
    public void close() {
        instances.forEach(Instance::kill);
    }
}
