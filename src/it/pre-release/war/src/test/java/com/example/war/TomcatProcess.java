package com.example.war;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.annotation.Resource;
import io.barrel.testsupport.Ports;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.catalina.startup.Tomcat;
import org.springframework.util.FileSystemUtils;

/** A {@link Container} with its files in {@code target/tomcats/<name>}. */
final class TomcatProcess implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    final int udpPort;

    private final int httpPort;
    private final Path home;
    private final Process process;

    /** Which codec the WAR has, and where. */
    enum Codec {
        MAINTAINED,
        INCUBATOR,
        /** All of Netty's jars are in Tomcat's {@code lib} directory instead of the WAR. */
        INCUBATOR_IN_TOMCAT
    }

    TomcatProcess(String name, Codec codec) throws IOException, URISyntaxException {
        home = Path.of("target/tomcats", name).toAbsolutePath();
        FileSystemUtils.deleteRecursively(home);
        Path lib = Files.createDirectories(home.resolve("lib"));
        Path war = home.resolve("shop");
        FileSystemUtils.copyRecursively(Path.of("target/shop"), war);
        String otherCodec = codec == Codec.MAINTAINED
                ? "netty-incubator-.*"
                : "barrel-p2p-netty-quic-.*|netty-codec-(classes|native)-quic-.*";
        for (File jar : war.resolve("WEB-INF/lib").toFile().listFiles()) {
            if (jar.getName().matches(otherCodec)) {
                Files.delete(jar.toPath());
            } else if (codec == Codec.INCUBATOR_IN_TOMCAT && jar.getName().startsWith("netty-")) {
                Files.move(jar.toPath(), lib.resolve(jar.getName()));
            }
        }
        httpPort = Ports.reserve();
        udpPort = httpPort + 1;
        process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:SoftRefLRUPolicyMSPerMB=0",
                        "--enable-native-access=ALL-UNNAMED",
                        // As the manual says. NettyLeakIT shows what happens without it.
                        "-Dio.netty.jfr.enabled=false",
                        // As in catalina.sh: without them Tomcat cannot look for leaks, or its warnings are lost.
                        "-Djava.util.logging.manager=org.apache.juli.ClassLoaderLogManager",
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "--add-opens=java.base/java.io=ALL-UNNAMED",
                        "--add-opens=java.base/java.util=ALL-UNNAMED",
                        "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
                        "--add-opens=java.rmi/sun.rmi.transport=ALL-UNNAMED",
                        "-Dtomcat.util.scan.StandardJarScanFilter.jarsToSkip=*.jar",
                        "-cp",
                        String.join(
                                File.pathSeparator,
                                location(Container.class),
                                location(Tomcat.class),
                                location(Resource.class),
                                lib + File.separator + "*"),
                        Container.class.getName(),
                        String.valueOf(httpPort),
                        home.toString(),
                        war.toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("catalina.out").toFile())
                .start();
        await().atMost(PATIENCE).ignoreExceptions().until(() -> post("/").isEmpty());
    }

    private static String location(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    /** Returns {@code started} or {@code failed}. */
    String deploy(String... properties) throws IOException, InterruptedException {
        return post("/deploy?barrel.p2p.listen-port=" + udpPort + "&barrel.p2p.data-dir="
                + home.resolve("data").toUri().getRawPath() + "&" + String.join("&", properties));
    }

    /** Returns the threads that are left. */
    String undeploy() throws IOException, InterruptedException {
        return post("/undeploy");
    }

    /** How many class loaders of deployments survive a garbage collection. */
    int loaders() throws IOException, InterruptedException {
        return Integer.parseInt(post("/loaders"));
    }

    /** Tomcat's report of threads, thread-local values and JDBC drivers left behind, and of classes loaded too late. */
    List<String> leakWarnings() throws IOException {
        return log().lines()
                .filter(line -> line.contains("The web application [")
                        || line.contains("Illegal access")
                        || line.contains("--add-opens"))
                .toList();
    }

    String log() throws IOException {
        return Files.readString(home.resolve("catalina.out"));
    }

    String get(String path) throws IOException, InterruptedException {
        return send("GET", path);
    }

    String post(String path) throws IOException, InterruptedException {
        return send("POST", path);
    }

    private String send(String method, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(PATIENCE)
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
        return response.body();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
