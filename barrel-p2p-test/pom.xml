<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.barrel.p2p</groupId>
        <artifactId>barrel-p2p-parent</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>barrel-p2p-test</artifactId>

    <name>Barrel P2P Test Kit</name>
    <description>Deterministic in-memory clusters for tests: partitions, loss and virtual time.</description>

    <properties>
        <automatic.module.name>io.barrel.p2p.test</automatic.module.name>
        <its.jvm>-XX:+UseSerialGC</its.jvm>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-test-dependencies</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter-api</artifactId>
            <optional>true</optional>
        </dependency>

        <!-- The fault tests run on either QUIC codec. -->
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-netty-quic</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-source-plugin</artifactId>
            </plugin>
            <plugin>
                <artifactId>maven-javadoc-plugin</artifactId>
                <configuration>
                    <!-- The plugin cannot put a dependency of type pom on a module path. -->
                    <legacyMode>true</legacyMode>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.cyclonedx</groupId>
                <artifactId>cyclonedx-maven-plugin</artifactId>
            </plugin>
            <plugin>
                <groupId>com.github.siom79.japicmp</groupId>
                <artifactId>japicmp-maven-plugin</artifactId>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- Maven would download these even for a build without tests, such as the demo. -->
            <id>test-dependencies</id>
            <activation>
                <property>
                    <name>maven.test.skip</name>
                    <value>!true</value>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>org.junit.jupiter</groupId>
                    <artifactId>junit-jupiter</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.barrel.p2p</groupId>
                    <artifactId>barrel-p2p-test-support</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>org.junit.platform</groupId>
                    <artifactId>junit-platform-testkit</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>org.assertj</groupId>
                    <artifactId>assertj-core</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>org.awaitility</groupId>
                    <artifactId>awaitility</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>net.bytebuddy</groupId>
                    <artifactId>byte-buddy</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>org.knowm.xchart</groupId>
                    <artifactId>xchart</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>ch.qos.logback</groupId>
                    <artifactId>logback-classic</artifactId>
                    <scope>test</scope>
                </dependency>
            </dependencies>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>build-helper-maven-plugin</artifactId>
                        <executions>
                            <!-- The database in memory needs the core, whose own tests need test-support. -->
                            <execution>
                                <id>memory-database</id>
                                <goals>
                                    <goal>add-test-source</goal>
                                </goals>
                                <configuration>
                                    <sources>../test-support/src/database/java</sources>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- Long simulations run on one thread, and long enough for the optimizing compiler. -->
            <id>long</id>
            <properties>
                <tests.jvm>-XX:+UseSerialGC ${jvm.pages}</tests.jvm>
                <its.jvm>${jvm.light}</its.jvm>
            </properties>
        </profile>
        <profile>
            <!-- Longer faults, and the network faults on each QUIC codec alone; other clusters mix the two. -->
            <id>pre-release</id>
            <properties>
                <tests.jvm>-XX:+UseSerialGC ${jvm.pages}</tests.jvm>
                <its.included/>
                <its.jvm>-Dfaults.seconds=10 -Dfaults.restarts=5</its.jvm>
                <its.any-codec>ArmIT,DiskFaultsIT,DnsDiscoveryIT,RestartOfAllIT</its.any-codec>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-failsafe-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>default</id>
                                <configuration>
                                    <includes>
                                        <include>${its.any-codec}</include>
                                    </includes>
                                </configuration>
                            </execution>
                            <execution>
                                <id>faults-on-incubator</id>
                                <goals>
                                    <goal>integration-test</goal>
                                    <goal>verify</goal>
                                </goals>
                                <configuration>
                                    <excludes>
                                        <exclude>${its.any-codec}</exclude>
                                    </excludes>
                                    <systemPropertyVariables>
                                        <faults.codec>incubator</faults.codec>
                                    </systemPropertyVariables>
                                    <reportNameSuffix>incubator</reportNameSuffix>
                                    <summaryFile>${project.build.directory}/failsafe-reports/summary-incubator.xml</summaryFile>
                                </configuration>
                            </execution>
                            <execution>
                                <id>faults-on-netty</id>
                                <goals>
                                    <goal>integration-test</goal>
                                    <goal>verify</goal>
                                </goals>
                                <configuration>
                                    <excludes>
                                        <exclude>${its.any-codec}</exclude>
                                    </excludes>
                                    <systemPropertyVariables>
                                        <faults.codec>netty</faults.codec>
                                    </systemPropertyVariables>
                                    <reportNameSuffix>netty</reportNameSuffix>
                                    <summaryFile>${project.build.directory}/failsafe-reports/summary-netty.xml</summaryFile>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
