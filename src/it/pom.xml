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
    <artifactId>barrel-p2p-it</artifactId>
    <packaging>pom</packaging>

    <name>Barrel P2P Integration Projects</name>
    <description>Fresh Maven projects that consume the built artifacts as a user's project does.</description>

    <properties>
        <it.directory>${project.basedir}/../../target/it</it.directory>
        <!-- For all projects that test no particular version. -->
        <it.spring-boot.version>${spring-boot.version}</it.spring-boot.version>
        <!-- Each project waits for nodes and for files much of the time. -->
        <invoker.parallelThreads>2</invoker.parallelThreads>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>
    </properties>

    <!-- What invoker:install puts, with parents and dependencies, into the projects' repository. -->
    <dependencies>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-bom</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-spring-boot-starter</artifactId>
        </dependency>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-test</artifactId>
        </dependency>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-spring-boot-starter-netty-quic</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-invoker-plugin</artifactId>
                <configuration>
                    <!-- Skip with -Dinvoker.skip, run one with -Dinvoker.test=<directory>. -->
                    <projectsDirectory>${project.basedir}</projectsDirectory>
                    <pomIncludes>
                        <pomInclude>*/pom.xml</pomInclude>
                    </pomIncludes>
                    <!-- Outside this directory: the invoker would first copy all of it, repository included, to a temporary one. -->
                    <cloneProjectsTo>${it.directory}/projects</cloneProjectsTo>
                    <localRepositoryPath>${it.directory}/repository</localRepositoryPath>
                    <settingsFile>${project.basedir}/settings.xml</settingsFile>
                    <postBuildHookScript>verify</postBuildHookScript>
                    <scriptVariables>
                        <springBootVersion>${it.spring-boot.version}</springBootVersion>
                    </scriptVariables>
                    <goals>
                        <goal>verify</goal>
                    </goals>
                    <properties>
                        <p2p.test.seed>${p2p.test.seed}</p2p.test.seed>
                    </properties>
                    <!-- A build that takes seconds is over before the better compiler pays. -->
                    <mavenOpts>${jvm.light}</mavenOpts>
                    <streamLogsOnFailures>true</streamLogsOnFailures>
                    <showErrors>true</showErrors>
                </configuration>
                <executions>
                    <execution>
                        <goals>
                            <goal>install</goal>
                            <goal>run</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- The projects that take long, or have other libraries, other versions, other runtimes and Gradle, in place of those in this directory. -->
            <id>pre-release</id>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-invoker-plugin</artifactId>
                        <configuration>
                            <pomIncludes>
                                <pomInclude>pre-release/*/pom.xml</pomInclude>
                            </pomIncludes>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
