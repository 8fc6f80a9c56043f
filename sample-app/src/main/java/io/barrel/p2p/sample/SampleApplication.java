package io.barrel.p2p.sample;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * One node with a web page. Started again in another terminal, that is a second node, which finds the first. With
 * {@code --nodes=3} it starts three nodes, each in its own process, which can be killed while the others go on.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class SampleApplication {

    SampleApplication() {}

    /**
     * Starts the node.
     *
     * @param args Spring Boot's arguments, and {@code --nodes=<n>} to start n nodes in n processes
     */
    public static void main(String[] args) {
        ApplicationArguments arguments = new DefaultApplicationArguments(args);
        SiblingNodes.endWithLauncher(arguments);
        if (!SiblingNodes.run(arguments)) {
            SpringApplication.run(SampleApplication.class, args);
        }
    }
}
