<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.barrel.p2p</groupId>
        <artifactId>barrel-p2p-parent</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>barrel-p2p-demo</artifactId>
    <packaging>pom</packaging>

    <name>Barrel P2P Demo</name>
    <description>Compiles what the sample application needs, and nothing else, and starts it: ./mvnw -f demo</description>

    <!-- Beside this file, .mvn sets the parent's profile `quick`, omits test dependencies, downloads POMs in parallel,
         asks Linux for huge pages, and turns off the optimizing compiler, which costs a short build more than it gains. -->
    <modules>
        <module>../barrel-p2p-core</module>
        <module>../barrel-p2p-netty-quic</module>
        <module>../barrel-p2p-test-dependencies</module>
        <module>../barrel-p2p-test</module>
        <module>../barrel-p2p-spring-boot-starter</module>
        <module>../barrel-p2p-spring-boot-starter-netty-quic</module>
        <module>../sample-app</module>
    </modules>

    <properties>
        <!-- How many processes; from 1 to 20. -->
        <nodes>3</nodes>
        <!-- A Spring profile of the sample: `database`, or none. -->
        <profile/>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>sample-app</artifactId>
            <version>${project.version}</version>
        </dependency>
    </dependencies>

    <build>
        <defaultGoal>compile</defaultGoal>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>nodes</id>
                        <phase>compile</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <executable>${java.home}/bin/java</executable>
                            <commandlineArgs>--enable-native-access=ALL-UNNAMED ${jvm.light} -classpath %classpath io.barrel.p2p.sample.SampleApplication --nodes=${nodes} --spring.profiles.include=${profile}</commandlineArgs>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
