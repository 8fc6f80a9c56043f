<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>com.example</groupId>
        <artifactId>other-starters</artifactId>
        <version>1</version>
    </parent>
    <artifactId>signing-old</artifactId>
    <description>The application of the module signing, on Bouncy Castle 1.64.</description>

    <dependencies>
        <dependency>
            <groupId>${first.groupId}</groupId>
            <artifactId>${first.artifactId}</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
        </dependency>
        <dependency>
            <groupId>org.bouncycastle</groupId>
            <artifactId>bcpkix-jdk15on</artifactId>
            <version>1.64</version>
        </dependency>
    </dependencies>

    <build>
        <sourceDirectory>../signing/src/main/java</sourceDirectory>
    </build>
</project>
