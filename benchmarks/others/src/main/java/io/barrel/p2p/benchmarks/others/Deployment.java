package io.barrel.p2p.benchmarks.others;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The processes of one {@link Variant}: each application, followed by the server they need, if any. */
record Deployment(List<Child> applications, List<Child> processes) {

    /** Clients show no certificate, as with most hosted servers. */
    private static final String REDIS_TLS = " --tls-cert-file keys.pem --tls-key-file keys.pem --tls-auth-clients no";

    /** The host of the server. Each application has one of the hosts before it. */
    static final int SERVER = 3;

    /** Starts the applications concurrently, and waits until they are ready. */
    static Deployment start(Variant<Middleware> variant, Children children, Class<?> program) throws IOException {
        Middleware middleware = variant.system();
        int port = Network.address(SERVER).getPort();
        List<Child> servers = switch (middleware) {
            case REDIS -> List.of(redis("--port " + port, children));
            case REDIS_TLS -> List.of(redis("--port 0 --tls-port " + port + REDIS_TLS, children));
            default -> List.of();
        };
        List<InetSocketAddress> addresses = IntStream.range(0, middleware.applications())
                .mapToObj(Network::address)
                .toList();
        List<String> options = middleware == Middleware.HAZELCAST ? Child.ACCESS : List.of();
        List<Child> applications = new ArrayList<>();
        for (int host = 0; host < addresses.size(); host++) {
            List<String> arguments = new ArrayList<>(
                    List.of(middleware.name(), children.directory().toString()));
            arguments.addAll(Place.arguments(addresses.get(host), addresses));
            applications.add(children.start(Network.on(host, children.java(program, variant, options, arguments))));
        }
        applications.forEach(application -> application.ask("started"));
        applications.forEach(application -> application.ask("connected"));
        return new Deployment(
                applications,
                Stream.concat(applications.stream(), servers.stream()).toList());
    }

    private static Child redis(String options, Children children) throws IOException {
        // Only the hosts of this run can reach it.
        String command = "redis-server --protected-mode no " + options;
        Child server = children.start(Network.on(SERVER, new ProcessBuilder(command.split(" ", -1)))
                .directory(children.directory().toFile()));
        Await.each(() -> server.hear().contains("Ready to accept connections"));
        return server;
    }

    boolean hasServer() {
        return processes.size() > applications.size();
    }

    Child sender() {
        return applications.get(0);
    }
}
