<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>com.example</groupId>
        <artifactId>other-starters</artifactId>
        <version>1</version>
    </parent>
    <artifactId>mcp</artifactId>
    <description>Spring AI's MCP server, which binds properties before all post-processors are registered.</description>

    <dependencies>
        <dependency>
            <groupId>${first.groupId}</groupId>
            <artifactId>${first.artifactId}</artifactId>
        </dependency>
        <dependency>
            <groupId>org.springframework.ai</groupId>
            <artifactId>spring-ai-starter-mcp-server-webmvc</artifactId>
            <version>2.0.3</version>
        </dependency>
    </dependencies>
</project>
