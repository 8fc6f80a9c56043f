package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.WebApplication;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;

/** A Spring Boot application with Spring MVC, Actuator and one {@link Middleware}. It serves a {@link PacedRun}. */
public final class PacedApplication implements Worker.Role {

    /** The index of the application that is called. */
    static final int CALLEE = 1;

    private final Pacer pacer = new Pacer();
    private final ApplicationContext context;
    private final Operations operations;
    private final Arrivals arrivals;
    private long[] starts = {};

    private PacedApplication(Middleware middleware, Place place) {
        SpringApplicationBuilder builder = WebApplication.builder()
                .sources(Arrivals.class)
                .initializers(starting -> starting.getBeanFactory().registerSingleton("place", place));
        switch (middleware) {
            case BARREL -> BarrelOperations.configure(builder, place);
            case HTTP, HTTPS -> HttpOperations.configure(builder, place, middleware == Middleware.HTTPS);
            case REDIS, REDIS_TLS -> RedisOperations.configure(builder, place, middleware == Middleware.REDIS_TLS);
            case HAZELCAST -> builder.sources(HazelcastOperations.class);
        }
        context = builder.run();
        operations = context.getBean(Operations.class);
        arrivals = context.getBean(Arrivals.class);
    }

    /** Arguments: the system, the shared directory, this application's address, and the addresses of all. */
    public static void main(String[] arguments) {
        Place place = Place.of(List.of(arguments).subList(2, arguments.length), Path.of(arguments[1]));
        Worker.run(() -> new PacedApplication(Middleware.valueOf(arguments[0]), place));
    }

    @Override
    public String answer(String request) throws InterruptedException, ExecutionException {
        String[] words = request.split(" ", -1);
        int[] numbers =
                Stream.of(words).skip(1).limit(3).mapToInt(Integer::parseInt).toArray();
        return switch (words[0]) {
            case "started" -> "";
            case "connected" -> Long.toString(Await.each(operations::isConnected)[0]);
            case "load" -> {
                IntStream.range(numbers[0], numbers[0] + numbers[1]).forEach(context.getBean(CachedPrices.class)::load);
                yield "";
            }
            case "paced" -> {
                Operation operation = Operation.valueOf(words[4]);
                starts = pacer.paced(
                        number -> operations.perform(operation, number), numbers[0], numbers[1], numbers[2]);
                yield ""; // formatting the times now would count as CPU time of the operation
            }
            case "await" -> arrivals.await(numbers[0], numbers[1]) + " " + arrivals.takeDuplicates();
            case "starts" -> text(LongStream.of(starts));
            case "arrivals" -> text(arrivals.times(numbers[0], numbers[1]));
            default -> throw new IllegalArgumentException("not a request: " + request);
        };
    }

    private static String text(LongStream times) {
        return times.mapToObj(Long::toString).collect(Collectors.joining(" "));
    }
}
