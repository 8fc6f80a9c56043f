<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.barrel.p2p</groupId>
        <artifactId>barrel-p2p-parent</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>sample-app</artifactId>

    <name>Barrel P2P Sample Application</name>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <java-21.skip>true</java-21.skip>
        <spring-boot.run.skip>false</spring-boot.run.skip>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>
        <!-- The tests start many applications, which takes half the processor time with these. -->
        <its.jvm>${jvm.light}</its.jvm>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.barrel.p2p</groupId>
            <artifactId>barrel-p2p-spring-boot-starter-netty-quic</artifactId>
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
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-registry-prometheus</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>com.bucket4j</groupId>
            <artifactId>bucket4j_jdk17-core</artifactId>
        </dependency>
        <!-- For the profile `database`. -->
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-jdbc</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>com.h2database</groupId>
            <artifactId>h2</artifactId>
            <scope>runtime</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <archive>
                        <manifestEntries combine.self="override">
                            <!-- Read by `java -jar`: the QUIC library is native. -->
                            <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                        </manifestEntries>
                    </archive>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-maven-plugin</artifactId>
                <configuration>
                    <mainClass>io.barrel.p2p.sample.SampleApplication</mainClass>
                    <jvmArguments>--enable-native-access=ALL-UNNAMED</jvmArguments>
                </configuration>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>repackage</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <!-- A node that starts from an archive of its classes takes half the processor time. -->
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <configuration>
                    <executable>${java.home}/bin/java</executable>
                    <workingDirectory>${project.build.directory}</workingDirectory>
                    <skip>${skipTests}</skip>
                </configuration>
                <executions>
                    <execution>
                        <id>unpack</id>
                        <phase>pre-integration-test</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <commandlineArgs>-Djarmode=tools -jar ${project.build.finalName}.jar extract --force --destination unpacked</commandlineArgs>
                        </configuration>
                    </execution>
                    <execution>
                        <id>archive-classes</id>
                        <phase>pre-integration-test</phase>
                        <goals>
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <commandlineArgs>-Xlog:disable ${its.jvm} -XX:ArchiveClassesAtExit=classes.jsa -Dspring.context.exit=onRefresh -jar "${project.build.directory}/unpacked/${project.build.finalName}.jar" --server.port=0</commandlineArgs>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <systemPropertyVariables>
                        <!-- The tests start this jar as processes of their own: packed, or unpacked with the archive of its classes. -->
                        <sample.jar>${project.build.directory}/${project.build.finalName}.jar</sample.jar>
                        <sample.unpacked>${project.build.directory}/unpacked/${project.build.finalName}.jar</sample.unpacked>
                        <sample.classes>${project.build.directory}/classes.jsa</sample.classes>
                    </systemPropertyVariables>
                </configuration>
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
                    <groupId>org.springframework.boot</groupId>
                    <artifactId>spring-boot-starter-test</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.barrel.p2p</groupId>
                    <artifactId>barrel-p2p-test-support</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>org.awaitility</groupId>
                    <artifactId>awaitility</artifactId>
                    <scope>test</scope>
                </dependency>
                <!-- The page in a browser. -->
                <dependency>
                    <groupId>org.seleniumhq.selenium</groupId>
                    <artifactId>selenium-chrome-driver</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>com.deque.html.axe-core</groupId>
                    <artifactId>selenium</artifactId>
                    <scope>test</scope>
                </dependency>
                <!-- The pods of ControlPlaneIT get this driver. -->
                <dependency>
                    <groupId>org.postgresql</groupId>
                    <artifactId>postgresql</artifactId>
                    <scope>test</scope>
                </dependency>
                <!-- The classes of Kubernetes' objects, against which the manifests are read. -->
                <dependency>
                    <groupId>io.fabric8</groupId>
                    <artifactId>kubernetes-model-core</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.fabric8</groupId>
                    <artifactId>kubernetes-model-apps</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.fabric8</groupId>
                    <artifactId>kubernetes-model-networking</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.fabric8</groupId>
                    <artifactId>kubernetes-model-policy</artifactId>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
