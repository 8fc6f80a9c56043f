<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.barrel.p2p</groupId>
        <artifactId>barrel-p2p-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>barrel-p2p-benchmarks-others</artifactId>

    <name>Barrel P2P Benchmarks beside others</name>
    <description>The same work with what users would pick instead. Only a module with the profile others: see ../README.md.</description>

    <properties>
        <automatic.module.name>io.barrel.p2p.benchmarks.others</automatic.module.name>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>

        <jgroups.version>5.5.7.Final</jgroups.version>
        <hazelcast.version>5.7.0</hazelcast.version>
        <pekko.version>1.7.0</pekko.version>

        <bench.main>io.barrel.p2p.benchmarks.others.Pairs</bench.main>
        <bench.systems/>
        <bench.members>10</bench.members>
        <bench.rows/>
        <bench.namespaces>false</bench.namespaces>
        <bench.kills>4</bench.kills>
        <bench.rest>5</bench.rest>
        <bench.fresh>5</bench.fresh>
        <bench.options/>
        <bench.rounds>5</bench.rounds>
        <bench.seconds>3</bench.seconds>
        <bench.warmup>6</bench.warmup>
        <bench.output>${project.build.directory}/bench/${bench.main}.md</bench.output>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-benchmarks</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jgroups</groupId>
            <artifactId>jgroups</artifactId>
            <version>${jgroups.version}</version>
        </dependency>
        <dependency>
            <groupId>com.hazelcast</groupId>
            <artifactId>hazelcast</artifactId>
            <version>${hazelcast.version}</version>
        </dependency>
        <!-- In the version that Spring Boot manages, as Netty is. -->
        <dependency>
            <groupId>io.grpc</groupId>
            <artifactId>grpc-api</artifactId>
        </dependency>
        <dependency>
            <groupId>io.grpc</groupId>
            <artifactId>grpc-stub</artifactId>
        </dependency>
        <dependency>
            <groupId>io.grpc</groupId>
            <artifactId>grpc-netty-shaded</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.pekko</groupId>
            <artifactId>pekko-cluster-tools_2.13</artifactId>
            <version>${pekko.version}</version>
        </dependency>
        <!-- BoringSSL for raw TCP, as QUIC has it. -->
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-tcnative-boringssl-static</artifactId>
            <scope>runtime</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <!-- These libraries want different versions of what they have in common, and nothing of this module is published. -->
                <artifactId>maven-enforcer-plugin</artifactId>
                <executions>
                    <execution>
                        <id>enforce</id>
                        <phase>none</phase>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>others</id>
                        <phase>verify</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <executable>${java.home}/bin/java</executable>
                            <arguments>
                                <argument>-Dbench.systems=${bench.systems}</argument>
                                <argument>-Dbench.members=${bench.members}</argument>
                                <argument>-Dbench.rows=${bench.rows}</argument>
                                <argument>-Dbench.namespaces=${bench.namespaces}</argument>
                                <argument>-Dbench.kills=${bench.kills}</argument>
                                <argument>-Dbench.rest=${bench.rest}</argument>
                                <argument>-Dbench.fresh=${bench.fresh}</argument>
                                <argument>-Dbench.options=${bench.options}</argument>
                                <argument>-Dbench.rounds=${bench.rounds}</argument>
                                <argument>-Dbench.seconds=${bench.seconds}</argument>
                                <argument>-Dbench.warmup=${bench.warmup}</argument>
                                <argument>-Dbench.output=${bench.output}</argument>
                                <argument>-classpath</argument>
                                <classpath/>
                                <argument>${bench.main}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
