package io.barrel.p2p.spring.boot.actuate;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;

/** The page over a cluster that is stubbed: as many nodes as wanted, with any names. The first is the page's own. */
final class DrawnCluster implements AutoCloseable {

    private static final String PATH = "/actuator/p2p";
    private static final String TIME = "2026-01-02T03:04:05Z";
    private static final int NEIGHBOURS = 5;
    private static final int SPARES = 30;

    private final JsonMapper json = new JsonMapper();
    private final HttpServer server;
    private volatile List<String> names = List.of();
    private volatile List<Object> problems = List.of();
    private volatile List<Object> advice = List.of();
    private volatile List<Object> acknowledged = List.of();

    DrawnCluster() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(PATH, this::answer);
        server.start();
    }

    /** From now on these are the members, and the node reports no problem. */
    void is(List<String> members) {
        names = List.copyOf(members);
        problems = List.of();
        advice = List.of();
        acknowledged = List.of();
    }

    void acknowledgesAll() {
        acknowledged = problems;
        problems = List.of();
    }

    void advisesOnly() {
        advice = problems;
        problems = List.of();
    }

    /** From now on the node reports this warning about itself. */
    void warns(String code, String section) {
        problems = List.of(Map.of(
                "code", code, "severity", "warning", "section", section, "cause", "It is so.", "action", "Mend it."));
    }

    URI page() {
        return URI.create("http://localhost:" + server.getAddress().getPort() + PATH);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String section = exchange.getRequestURI().getPath().substring(PATH.length());
        boolean isPage = section.isEmpty()
                && Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Accept"), "")
                        .contains("text/html");
        byte[] body;
        String type = "application/json";
        if (isPage) {
            body = new String(resource(P2pConsole.PAGE), StandardCharsets.UTF_8)
                    .replace("{{console}}", "p2p/console")
                    .getBytes(StandardCharsets.UTF_8);
            type = "text/html";
        } else if (section.startsWith("/console/")) {
            body = resource(section.substring("/console/".length()));
            type = section.endsWith(".js")
                    ? "text/javascript"
                    : section.endsWith(".css") ? "text/css" : "image/svg+xml";
        } else {
            body = json.writeValueAsBytes(section(section));
        }
        exchange.getResponseHeaders().set("Content-Type", type + ";charset=UTF-8");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream file = Objects.requireNonNull(P2pConsole.class.getResourceAsStream("console/" + name), name)) {
            return file.readAllBytes();
        }
    }

    private Object section(String section) {
        List<String> all = names;
        List<String> active = all.subList(1, Math.min(all.size(), 1 + NEIGHBOURS));
        List<String> passive = all.subList(active.size() + 1, Math.min(all.size(), active.size() + 1 + SPARES));
        return switch (section) {
            case "" ->
                Map.of(
                        "node",
                        Map.of(
                                "id",
                                all.get(0),
                                "state",
                                "joined",
                                "address",
                                "127.0.0.1:9100",
                                "startedAt",
                                TIME,
                                "incarnation",
                                "1",
                                "version",
                                "1",
                                "fingerprint",
                                "ab"),
                        "members",
                        Map.of("alive", all.size()),
                        "services",
                        0,
                        "connections",
                        0,
                        "onNode",
                        "drawn",
                        "access",
                        "read_only");
            case "/problems" ->
                Map.of(
                        "severity",
                        problems.isEmpty() ? "ok" : "warning",
                        "problems",
                        problems,
                        "advice",
                        advice,
                        "acknowledged",
                        acknowledged,
                        "total",
                        problems.size());
            case "/caches" -> Map.of("caches", List.of(), "local", List.of(), "total", 0);
            case "/store" -> Map.of("files", List.of(), "total", 0);
            case "/views" ->
                Map.of(
                        "active",
                        active.stream()
                                .map(node -> Map.of(
                                        "node", node, "address", "127.0.0.1:1", "since", TIME, "rttMillis", 12.34))
                                .toList(),
                        "passive",
                        passive.stream()
                                .map(node ->
                                        Map.of("node", node, "address", "127.0.0.1:1", "lastSeen", TIME, "failures", 0))
                                .toList(),
                        "activeSize",
                        NEIGHBOURS,
                        "passiveSize",
                        SPARES);
            case "/gossip" ->
                Map.of("eager", active, "lazy", List.of(), "cachedMessages", 0, "cachedBytes", 0, "missing", 0);
            case "/members" -> Map.of("members", members(all), "total", all.size(), "suspicions", List.of());
            case "/overlay" -> Map.of("at", TIME, "nodes", overlay(all), "unanswered", List.of(), "total", all.size());
            case "/auth" ->
                Map.of(
                        "attempts",
                        Map.of("incoming", Map.of("ok", 1, "fail", 0), "outgoing", Map.of("ok", 1, "fail", 0)),
                        "failures",
                        Map.of(),
                        "handshakeMillis",
                        Map.of("p50", 1, "p95", 1, "max", 1),
                        "enabled",
                        true,
                        "trustMode",
                        "tofu",
                        "keySuccession",
                        "accept",
                        "trustedPeers",
                        1,
                        "identity",
                        Map.of("fingerprint", "ab", "publicKey", "ab", "createdAt", TIME),
                        "certificate",
                        Map.of("fingerprint", "ab", "notBefore", TIME, "notAfter", TIME));
            default -> Map.of(section.substring(1), List.of(), "total", 0);
        };
    }

    private List<Object> members(List<String> all) {
        List<Object> members = new ArrayList<>();
        for (String node : all) {
            Map<String, Object> member = new LinkedHashMap<>(Map.of(
                    "node",
                    node,
                    "incarnation",
                    "1",
                    "status",
                    "alive",
                    "address",
                    "127.0.0.1:1",
                    "metadata",
                    Map.of(),
                    "since",
                    TIME));
            member.put("console", page() + "?member=" + members.size());
            members.add(member);
        }
        return members;
    }

    /** Each with the next ones in the order of the list. */
    private static List<Object> overlay(List<String> all) {
        List<Object> nodes = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            List<Object> neighbours = new ArrayList<>();
            for (int step : new int[] {1, 3, 7}) {
                if (step < all.size()) {
                    neighbours.add(
                            Map.of("node", all.get((i + step) % all.size()), "rttMillis", 1.5, "eager", step < 4));
                }
            }
            nodes.add(Map.of("node", all.get(i), "neighbours", neighbours));
        }
        return nodes;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
