package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.benchmarks.WebApplication;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Scanner;
import java.util.TreeMap;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The loads of the table for which the node that is called is in a Spring Boot application, with its endpoint. */
enum EndpointLoads implements Load {
    BODY("MB of a body for the endpoint, once with its length and once without", 10) {
        @Override
        public String bring(BarrelP2p node, NodeId called, int count) {
            int port = port(node, called);
            return post(port, count, false) + ", " + post(port, count, true);
        }
    },

    EVENTS("Services registered at once, and then the events of the endpoint", 100) {
        @Override
        public void serve(BarrelP2p node, int count) {
            super.serve(node, count);
            Loads.SERVICES.serve(node, count);
        }

        @Override
        public String bring(BarrelP2p node, NodeId called, int count) throws InterruptedException {
            Loads.SERVICES.bring(node, called, count);
            URI events = URI.create("http://127.0.0.1:" + port(node, called) + "/actuator/p2p/events");
            Map<String, Integer> types = new TreeMap<>();
            try (InputStream json = events.toURL().openStream()) {
                for (JsonNode event : JsonMapper.shared().readTree(json).required("events")) {
                    types.merge(event.required("type").asString(), 1, Integer::sum);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return Outcomes.describe(types);
        }
    };

    private static final int MEGABYTE = 1_000_000;

    private final String title;
    private final int usual;

    EndpointLoads(String title, int usual) {
        this.title = title;
        this.usual = usual;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public int usual() {
        return usual;
    }

    /** Starts the application, which starts the node. */
    @Override
    public void serve(BarrelP2p node, int count) {
        ConfigurableApplicationContext application = WebApplication.builder()
                .properties(
                        "management.endpoints.web.exposure.include=p2p", "management.endpoint.p2p.access=unrestricted")
                .initializers(context -> context.getBeanFactory().registerSingleton("barrelP2p", node))
                .run();
        int port = application.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        node.messaging()
                .handle(
                        "port",
                        MessageHandler.replying(
                                message -> ByteBuffer.allocate(Integer.BYTES).putInt(0, port)));
    }

    private static int port(BarrelP2p node, NodeId called) {
        return Load.ask(node, called, "port", 0).getInt();
    }

    /** The status of the answer. It is read while the body is written, which the HTTP clients of the JDK do not. */
    private static int post(int port, int megabytes, boolean chunked) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            OutputStream out = socket.getOutputStream();
            String length = chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + (long) megabytes * MEGABYTE;
            out.write(ascii("POST /actuator/p2p/membership/join HTTP/1.1\r\nHost: localhost\r\n"
                    + "Content-Type: application/json\r\n" + length + "\r\n\r\n"));
            new Thread(() -> write(out, megabytes, chunked)).start();
            Scanner answer = new Scanner(socket.getInputStream(), StandardCharsets.US_ASCII);
            answer.next();
            return answer.nextInt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(OutputStream out, int megabytes, boolean chunked) {
        String blanks = " ".repeat(MEGABYTE);
        byte[] part = ascii(chunked ? Integer.toHexString(MEGABYTE) + "\r\n" + blanks + "\r\n" : blanks);
        try {
            for (int i = 0; i < megabytes; i++) {
                out.write(part);
            }
            out.write(ascii(chunked ? "0\r\n\r\n" : ""));
        } catch (IOException e) {
            // A server that refuses a body closes the connection. The reader has its answer, or fails.
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
