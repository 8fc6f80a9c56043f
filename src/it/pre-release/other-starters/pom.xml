<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>@it.spring-boot.version@</version>
        <relativePath/>
    </parent>
    <groupId>com.example</groupId>
    <artifactId>other-starters</artifactId>
    <version>1</version>
    <packaging>pom</packaging>
    <description>Applications made of other starters, each compared without and with this one.</description>

    <modules>
        <module>cloud</module>
        <module>data</module>
        <module>gateway</module>
        <module>jersey</module>
        <module>mcp</module>
        <module>pdf</module>
        <module>signing</module>
        <module>signing-fips</module>
        <module>signing-old</module>
        <module>comparison</module>
    </modules>

    <properties>
        <java.version>25</java.version>
        <side>without</side>
        <!-- A module declares this as its first dependency if it is also compared with the starter in that place. -->
        <first.groupId>org.springframework.boot</first.groupId>
        <first.artifactId>spring-boot-starter</first.artifactId>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>org.springframework.cloud</groupId>
                <artifactId>spring-cloud-dependencies</artifactId>
                <version>2026.0.1</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>io.barrel.p2p</groupId>
                <artifactId>barrel-p2p-spring-boot-starter</artifactId>
                <version>@project.version@</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-actuator</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <goals>
                            <goal>build-classpath</goal>
                        </goals>
                        <configuration>
                            <outputFile>${project.build.directory}/${side}.classpath</outputFile>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>starter-first</id>
            <properties>
                <side>first</side>
                <first.groupId>io.barrel.p2p</first.groupId>
                <first.artifactId>barrel-p2p-spring-boot-starter</first.artifactId>
            </properties>
        </profile>
        <profile>
            <!-- Maven puts inherited dependencies behind a module's own. -->
            <id>starter-last</id>
            <properties>
                <side>last</side>
            </properties>
            <dependencies>
                <dependency>
                    <groupId>io.barrel.p2p</groupId>
                    <artifactId>barrel-p2p-spring-boot-starter</artifactId>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
