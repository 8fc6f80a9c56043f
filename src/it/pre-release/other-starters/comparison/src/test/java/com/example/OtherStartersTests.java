package com.example;

import io.barrel.p2p.spring.boot.guest.AllowedDifference;
import io.barrel.p2p.spring.boot.guest.Comparison;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.StringUtils;

/**
 * Each test compares the application of one module. The starter is its last dependency, unless the test has a parameter
 * for that position. The logs are in the module's {@code target/comparison/<position>}.
 */
class OtherStartersTests {

    @AutoClose
    private final MockRegistry registry = new MockRegistry();

    /** Holds a port that refuses connections, in the place of each broker and server. */
    @AutoClose
    private final Socket closed = new Socket();

    OtherStartersTests() throws IOException {
        closed.bind(new InetSocketAddress("127.0.0.1", 0));
    }

    @Test
    void cloud() throws Exception {
        String binders = "spring.cloud.stream.binders.";
        run("cloud", comparison("cloud")
                .properties(
                        "eureka.client.service-url.defaultZone=" + registry.url() + "/eureka",
                        "eureka.client.register-with-eureka=false",
                        "spring.kafka.bootstrap-servers=" + closedAddress(),
                        "spring.rabbitmq.addresses=" + closedAddress(),
                        binders + "orders.type=rabbit",
                        binders + "orders.environment.spring.rabbitmq.addresses=" + closedAddress(),
                        binders + "invoices.type=rabbit",
                        binders + "invoices.environment.spring.rabbitmq.addresses=" + closedAddress())
                .answers("/feign", "listed")
                .answers("/instances", "listed")
                .answers("/binders", "started")
                .allows(AllowedDifference.LOAD_BALANCER_CACHE));
    }

    @Test
    void data() throws Exception {
        run("data", comparison("data")
                .properties("spring.datasource.url=jdbc:h2:mem:shop")
                .answers("/transaction", "0 rows")
                .answers("/prices", "1 1, advised: true")
                .allows(new AllowedDifference(
                        "bean cacheManager: \\S+\\.CaffeineCacheManager -> the starter's \\S+\\.P2pCacheManager",
                        "With @EnableCaching and Caffeine, evictions reach all nodes, as the guide says.")));
    }

    @Test
    void gateway() throws Exception {
        run("gateway", comparison("gateway")
                .properties(
                        "spring.data.redis.url=redis://" + closedAddress(),
                        "spring.cloud.discovery.client.simple.instances.shop[0].uri=" + registry.url(),
                        "spring.cloud.gateway.server.webflux.discovery.locator.enabled=true")
                .answers("/name", "the gateway")
                .answers("/shop/name", "listed")
                .allows(AllowedDifference.LOAD_BALANCER_CACHE));
    }

    @Test
    void jersey() throws Exception {
        run("jersey", comparison("jersey")
                .properties(
                        "spring.datasource.url=jdbc:h2:mem:shop",
                        "spring.liquibase.analytics-enabled=false",
                        "spring.mail.host=127.0.0.1",
                        "spring.mail.port=" + closed.getLocalPort())
                .answers("/article", "{\"name\":\"tea\"}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "last"})
    void mcp(String position) throws Exception {
        run("mcp", position, comparison("mcp", position)
                .properties("spring.ai.mcp.server.protocol=STATELESS")
                .answers("/tool", "tea"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "last"})
    void pdf(String position) throws Exception {
        run("pdf", position, comparison("pdf", position).answers("/title", "invoice"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            signing,      first, org.bouncycastle.jce.provider.BouncyCastleProvider
            signing,      last,  org.bouncycastle.jce.provider.BouncyCastleProvider
            signing-old,  first, org.bouncycastle.jce.provider.BouncyCastleProvider
            signing-old,  last,  org.bouncycastle.jce.provider.BouncyCastleProvider
            signing-fips, first, org.bouncycastle.jcajce.provider.BouncyCastleFipsProvider
            signing-fips, last,  org.bouncycastle.jcajce.provider.BouncyCastleFipsProvider
            """)
    void signing(String module, String position, String provider) throws Exception {
        run(module, position, comparison(module, position)
                .properties("signing.provider=" + provider)
                .answers("/signature", "valid"));
    }

    private String closedAddress() {
        return "127.0.0.1:" + closed.getLocalPort();
    }

    private static Comparison comparison(String module) throws IOException {
        return comparison(module, "last");
    }

    /** A module such as {@code signing-old} has the application of {@code signing}. */
    private static Comparison comparison(String module, String position) throws IOException {
        Path logs = target(module).resolve("comparison").resolve(position);
        FileSystemUtils.deleteRecursively(logs);
        String name = module.split("-")[0];
        return new Comparison("com.example." + name + "." + StringUtils.capitalize(name) + "Application", logs);
    }

    private static void run(String module, Comparison comparison) throws Exception {
        run(module, "last", comparison);
    }

    private static void run(String module, String position, Comparison comparison) throws Exception {
        comparison.run(classPath(module, "without"), classPath(module, position));
    }

    private static String classPath(String module, String side) throws IOException {
        Path target = target(module);
        return target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve(side + ".classpath"));
    }

    private static Path target(String module) {
        return Path.of("..", module, "target").toAbsolutePath().normalize();
    }
}
