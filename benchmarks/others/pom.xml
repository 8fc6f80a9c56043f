<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.barrel.p2p</groupId>
        <artifactId>barrel-p2p-parent</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>barrel-p2p-benchmarks-others</artifactId>

    <name>Barrel P2P Benchmarks beside others</name>
    <description>The same work with what users would pick instead. Only a module with the profile others: see ../README.md.</description>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <java-21.skip>true</java-21.skip>
        <automatic.module.name>io.barrel.p2p.benchmarks.others</automatic.module.name>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>

        <jgroups.version>5.5.9.Final</jgroups.version>
        <hazelcast.version>5.7.0</hazelcast.version>

        <bench.main>io.barrel.p2p.benchmarks.others.Pairs</bench.main>
        <bench.systems/>
        <bench.members>10</bench.members>
        <bench.rows/>
        <bench.delays>0,0.5,1</bench.delays>
        <bench.kills>4</bench.kills>
        <bench.rest>5</bench.rest>
        <bench.fresh>5</bench.fresh>
        <bench.from>1</bench.from>
        <bench.idle>5</bench.idle>
        <bench.options/>
        <bench.rounds>5</bench.rounds>
        <bench.seconds>3</bench.seconds>
        <bench.limit>400</bench.limit>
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
        <!-- For the Spring Boot applications of Paced. -->
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-spring-boot-starter</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-actuator</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-cache</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-data-redis</artifactId>
        </dependency>
        <dependency>
            <groupId>com.github.ben-manes.caffeine</groupId>
            <artifactId>caffeine</artifactId>
        </dependency>
        <dependency>
            <groupId>org.apache.httpcomponents.client5</groupId>
            <artifactId>httpclient5</artifactId>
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
                                <!-- The process that only coordinates must not take a core to compile. -->
                                <argument>-XX:TieredStopAtLevel=1</argument>
                                <argument>-Dbench.systems=${bench.systems}</argument>
                                <argument>-Dbench.members=${bench.members}</argument>
                                <argument>-Dbench.rows=${bench.rows}</argument>
                                <argument>-Dbench.delays=${bench.delays}</argument>
                                <argument>-Dbench.kills=${bench.kills}</argument>
                                <argument>-Dbench.rest=${bench.rest}</argument>
                                <argument>-Dbench.fresh=${bench.fresh}</argument>
                                <argument>-Dbench.from=${bench.from}</argument>
                                <argument>-Dbench.idle=${bench.idle}</argument>
                                <argument>-Dbench.options=${bench.options}</argument>
                                <argument>-Dbench.rounds=${bench.rounds}</argument>
                                <argument>-Dbench.seconds=${bench.seconds}</argument>
                                <argument>-Dbench.limit=${bench.limit}</argument>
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
