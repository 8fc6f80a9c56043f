package com.example.chat;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.springframework.test.util.TestSocketUtils;

/** Debian's RabbitMQ with its STOMP plugin and a port mapper of its own, on loopback. */
final class RabbitMq implements AutoCloseable {

    final int stompPort = TestSocketUtils.findAvailableTcpPort();
    private final Deque<Process> processes = new ArrayDeque<>();

    void start(Path home) throws IOException {
        Path plugins = Files.writeString(home.resolve("plugins"), "[rabbitmq_stomp].");
        Path config = Files.writeString(home.resolve("rabbitmq.conf"), """
                listeners.tcp = none
                stomp.listeners.tcp.1 = 127.0.0.1:%d
                stomp.tcp_listen_options.nodelay = true
                """.formatted(stompPort));
        int mapperPort = TestSocketUtils.findAvailableTcpPort();
        ProcessBuilder builder = new ProcessBuilder()
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("target/rabbitmq.log")));
        Map<String, String> environment = builder.environment();
        environment.put("HOME", home.toString());
        environment.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        environment.put("ERL_EPMD_PORT", String.valueOf(mapperPort));
        environment.put("ERL_AFLAGS", "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}");
        environment.put("RABBITMQ_SERVER_START_ARGS", "-syslog protocol {rfc3164,udp,[{ip,{127,0,0,1}}]}");
        environment.put("RABBITMQ_NODENAME", "latency@localhost");
        environment.put("RABBITMQ_DIST_PORT", String.valueOf(TestSocketUtils.findAvailableTcpPort()));
        environment.put("RABBITMQ_CONFIG_FILE", config.toString());
        environment.put("RABBITMQ_ENABLED_PLUGINS_FILE", plugins.toString());
        environment.put("RABBITMQ_MNESIA_BASE", home.toString());
        environment.put("RABBITMQ_LOG_BASE", home.toString());

        launch(builder.command("epmd"), mapperPort);
        // The script on the PATH would switch to the user and the directories of the system service.
        launch(builder.command("/usr/lib/rabbitmq/bin/rabbitmq-server"), stompPort);
    }

    private void launch(ProcessBuilder builder, int port) throws IOException {
        processes.push(builder.start());
        await().ignoreExceptions().untilAsserted(() -> new Socket("127.0.0.1", port).close());
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
