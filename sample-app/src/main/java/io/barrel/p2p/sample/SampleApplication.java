package io.barrel.p2p.sample;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** One node with a web page. A second process is a second node, which finds the first. */
@SpringBootApplication(proxyBeanMethods = false)
public class SampleApplication {

    SampleApplication() {}

    /** Starts the node. */
    public static void main(String[] args) {
        SpringApplication.run(SampleApplication.class, args);
    }
}
