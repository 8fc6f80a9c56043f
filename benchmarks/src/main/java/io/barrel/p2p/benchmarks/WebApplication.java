package io.barrel.p2p.benchmarks;

import java.lang.management.ManagementFactory;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** A bare Spring Boot application with Spring MVC and Actuator. It has a node if the starter is on the class path. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public final class WebApplication {

    private WebApplication() {}

    /** The application on a free port of loopback, not started. It prints nothing. */
    public static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(WebApplication.class)
                .bannerMode(Banner.Mode.OFF)
                .properties("server.address=127.0.0.1", "server.port=0");
    }

    /** Starts it, prints the JVM's uptime and CPU time, in milliseconds, and ends the process. */
    public static void main(String[] arguments) {
        builder().run(arguments);
        long uptime = ManagementFactory.getRuntimeMXBean().getUptime();
        long processor =
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
        System.out.println(uptime + " " + processor);
        System.exit(0);
    }
}
