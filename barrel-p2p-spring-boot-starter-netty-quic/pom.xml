<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.barrel.p2p</groupId>
        <artifactId>barrel-p2p-parent</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>barrel-p2p-spring-boot-starter-netty-quic</artifactId>

    <name>Barrel P2P Spring Boot Starter with Netty QUIC</name>
    <description>The starter with the maintained QUIC codec of Netty 4.2, in place of the archived one of Netty's incubator.</description>

    <properties>
        <automatic.module.name>io.barrel.p2p.spring.boot.netty.quic</automatic.module.name>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-spring-boot-starter</artifactId>
            <exclusions>
                <exclusion>
                    <groupId>io.netty.incubator</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- Maven applies the exclusions of the shortest path to the core. This path is shorter than that through the test kit. -->
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-core</artifactId>
            <exclusions>
                <exclusion>
                    <groupId>io.netty.incubator</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-netty-quic</artifactId>
            <scope>runtime</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <archive>
                        <manifestEntries>
                            <!-- Spring Boot leaves such a jar out of a packaged application. -->
                            <Spring-Boot-Jar-Type>dependencies-starter</Spring-Boot-Jar-Type>
                        </manifestEntries>
                    </archive>
                </configuration>
                <!-- Maven Central requires a Javadoc jar, also of a module without code. -->
                <executions>
                    <execution>
                        <id>javadoc</id>
                        <goals>
                            <goal>jar</goal>
                        </goals>
                        <configuration>
                            <classifier>javadoc</classifier>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-source-plugin</artifactId>
            </plugin>
        </plugins>
    </build>
</project>
