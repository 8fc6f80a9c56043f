package io.barrel.p2p.benchmarks.others;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The systems that {@link Paced} compares. */
enum Middleware implements Variant.Subject {
    BARREL("Barrel P2P", 3, "barrel-p2p-spring-boot-starter"),
    HTTP("RestClient, no TLS", 2, "httpclient5"),
    HTTPS("RestClient, TLS", 2, "httpclient5"),
    REDIS("Redis, no TLS", 3, RedisOperations.JARS),
    REDIS_TLS("Redis, TLS", 3, RedisOperations.JARS),
    HAZELCAST("Hazelcast, no TLS", 3, "hazelcast");

    private final String title;
    private final int applications;
    private final Pattern jars;

    Middleware(String title, int applications, String jars) {
        this.title = title;
        this.applications = applications;
        this.jars = Pattern.compile(jars);
    }

    @Override
    public String title() {
        return title;
    }

    int applications() {
        return applications;
    }

    boolean supports(Operation operation) {
        return switch (this) {
            case BARREL -> true;
            case HTTP, HTTPS -> operation == Operation.CALL;
            case REDIS, REDIS_TLS -> operation == Operation.EVICTION || operation == Operation.BROADCAST;
            case HAZELCAST -> operation == Operation.WRITE;
        };
    }

    /** The class path of this process without the other systems, so that Spring Boot configures none of them. */
    @Override
    public List<Path> classPath() {
        return Children.CLASS_PATH.stream()
                .filter(entry -> includes(entry.getFileName().toString()))
                .toList();
    }

    private boolean includes(String jar) {
        return jars.matcher(jar).find()
                || Stream.of(values())
                        .noneMatch(other -> other.jars.matcher(jar).find());
    }
}
