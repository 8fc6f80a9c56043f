package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The Eureka server is a stub that knows nobody and records its requests. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class BothRegistriesTests {

    private static final String NOBODY =
            "{\"applications\":{\"versions__delta\":\"1\",\"apps__hashcode\":\"\",\"application\":[]}}";

    private static final Set<String> TOLD = ConcurrentHashMap.newKeySet();
    private static HttpServer eureka;

    @Autowired
    private DiscoveryClient discovery;

    @LocalServerPort
    private int port;

    @DynamicPropertySource
    static void eureka(DynamicPropertyRegistry properties) throws IOException {
        eureka = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        eureka.createContext("/", exchange -> {
            TOLD.add(
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath());
            exchange.getRequestBody().readAllBytes();
            if (exchange.getRequestMethod().equals("GET")) {
                byte[] answer = NOBODY.getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            } else {
                exchange.sendResponseHeaders(exchange.getRequestMethod().equals("POST") ? 204 : 200, -1);
            }
            exchange.close();
        });
        eureka.start();
        properties.add(
                "eureka.client.service-url.defaultZone",
                () -> "http://127.0.0.1:" + eureka.getAddress().getPort() + "/eureka/");
    }

    @AfterAll
    static void stop() {
        eureka.stop(0);
    }

    @Test
    void applicationIsFoundByBoth() {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(TOLD).contains("POST /eureka/apps/SHOP"));
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(discovery.getInstances("shop"))
                        .extracting(ServiceInstance::getPort)
                        .containsExactly(port));
    }
}
