<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.barrel.p2p</groupId>
        <artifactId>barrel-p2p-parent</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>barrel-p2p-test-dependencies</artifactId>

    <name>Barrel P2P Test Kit Dependencies</name>
    <description>Internal. The test kit depends on the core through this empty jar, so that Maven prefers an application's own path to the core.</description>

    <!-- A jar, because some plugins fail on a dependency of type pom. -->
    <properties>
        <automatic.module.name>io.barrel.p2p.test.dependencies</automatic.module.name>
    </properties>

    <!-- Of two equally long paths, Maven takes the one that is declared first, with its exclusions. If that were the kit's,
         an application with barrel-p2p-spring-boot-starter-netty-quic would be packaged with the incubator's codec. -->
    <dependencies>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-core</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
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
