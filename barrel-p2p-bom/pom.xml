<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.barrel.p2p</groupId>
        <artifactId>barrel-p2p-parent</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>barrel-p2p-bom</artifactId>
    <packaging>pom</packaging>

    <name>Barrel P2P Bill of Materials</name>
    <description>Keeps the modules of Barrel P2P at one version. It manages no other library.</description>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.barrel.p2p</groupId>
                <artifactId>barrel-p2p-core</artifactId>
                <version>${revision}</version>
            </dependency>
            <dependency>
                <groupId>io.barrel.p2p</groupId>
                <artifactId>barrel-p2p-netty-quic</artifactId>
                <version>${revision}</version>
            </dependency>
            <dependency>
                <groupId>io.barrel.p2p</groupId>
                <artifactId>barrel-p2p-spring-boot-starter</artifactId>
                <version>${revision}</version>
            </dependency>
            <dependency>
                <groupId>io.barrel.p2p</groupId>
                <artifactId>barrel-p2p-spring-boot-starter-netty-quic</artifactId>
                <version>${revision}</version>
            </dependency>
            <dependency>
                <groupId>io.barrel.p2p</groupId>
                <artifactId>barrel-p2p-test</artifactId>
                <version>${revision}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <!-- Not in the published POM. With it, `-pl barrel-p2p-bom -am` builds all published modules, and this one last. -->
    <dependencies>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-spring-boot-starter-netty-quic</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <configuration>
                    <updatePomFile>true</updatePomFile>
                    <pomElements>
                        <!-- The entries above, without those of the parent. -->
                        <dependencyManagement>extended_interpolate</dependencyManagement>
                    </pomElements>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>central</id>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>central-bundle</id>
                                <phase>verify</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <target>
                                        <ant antfile="${project.basedir}/central-bundle.xml"/>
                                    </target>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
