<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.barrel.p2p</groupId>
        <artifactId>barrel-p2p-parent</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>barrel-p2p-core</artifactId>

    <name>Barrel P2P Core</name>
    <description>The engine: membership, gossip, transport and security in plain Java.</description>

    <properties>
        <automatic.module.name>io.barrel.p2p</automatic.module.name>
        <!-- The code that protoc generates fails these two. Error Prone checks our own for fall-through. -->
        <lint.excluded>,-serial,-fallthrough</lint.excluded>
        <!-- Many tests wait for sockets and timers. -->
        <tests.forks>3</tests.forks>
        <shaded.package>io.barrel.p2p.internal.shaded</shaded.package>
        <shaded.directory>${project.build.directory}/shaded</shaded.directory>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>io.micrometer</groupId>
            <artifactId>micrometer-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-common</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-buffer</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport</artifactId>
        </dependency>
        <!-- Sockets of Linux: faster than those of the JDK, which are used elsewhere. -->
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-classes-epoll</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-unix-common</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
            <classifier>linux-x86_64</classifier>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
            <classifier>linux-aarch_64</classifier>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-codec-base</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-handler</artifactId>
        </dependency>
        <dependency>
            <groupId>io.netty.incubator</groupId>
            <artifactId>netty-incubator-codec-classes-quic</artifactId>
        </dependency>
        <!-- The native library of every supported platform, so that an application needs no classifier of its own. -->
        <dependency>
            <groupId>io.netty.incubator</groupId>
            <artifactId>netty-incubator-codec-native-quic</artifactId>
            <classifier>linux-x86_64</classifier>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.netty.incubator</groupId>
            <artifactId>netty-incubator-codec-native-quic</artifactId>
            <classifier>linux-aarch_64</classifier>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.netty.incubator</groupId>
            <artifactId>netty-incubator-codec-native-quic</artifactId>
            <classifier>osx-x86_64</classifier>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.netty.incubator</groupId>
            <artifactId>netty-incubator-codec-native-quic</artifactId>
            <classifier>osx-aarch_64</classifier>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.netty.incubator</groupId>
            <artifactId>netty-incubator-codec-native-quic</artifactId>
            <classifier>windows-x86_64</classifier>
            <scope>runtime</scope>
        </dependency>
        <!-- These three are relocated into this jar, see below. They are not passed on, but listed in the bill of materials. -->
        <dependency>
            <groupId>org.bouncycastle</groupId>
            <artifactId>bcprov-jdk18on</artifactId>
            <version>${bouncycastle.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>com.google.protobuf</groupId>
            <artifactId>protobuf-java</artifactId>
            <version>${protobuf.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>tools.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
            <version>${jackson-core.version}</version>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>com.dynatrace.hash4j</groupId>
            <artifactId>hash4j</artifactId>
        </dependency>
        <!-- Loaded by name when there is something to keep. -->
        <dependency>
            <groupId>org.xerial</groupId>
            <artifactId>sqlite-jdbc</artifactId>
            <scope>runtime</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <!-- An application need not have them. -->
                    <classpathDependencyExcludes>org.bouncycastle:bcprov-jdk18on,tools.jackson.core:jackson-core</classpathDependencyExcludes>
                    <systemPropertyVariables>
                        <!-- Fuzz tests replay their corpus among the other tests: no agent is to change the code under them. -->
                        <jazzer.hooks>false</jazzer.hooks>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <classpathDependencyExcludes>org.bouncycastle:bcprov-jdk18on,tools.jackson.core:jackson-core</classpathDependencyExcludes>
                </configuration>
            </plugin>
            <plugin>
                <groupId>io.github.ascopes</groupId>
                <artifactId>protobuf-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <goals>
                            <goal>generate</goal>
                        </goals>
                        <configuration>
                            <protoc>${protobuf.version}</protoc>
                            <sourceDirectories>
                                <sourceDirectory>src/main/proto</sourceDirectory>
                            </sourceDirectories>
                            <!-- Otherwise they would land in the root of the jar. -->
                            <embedSourcesInClassOutputs>false</embedSourcesInClassOutputs>
                            <!-- Ours import only each other, so no jar needs to be searched. -->
                            <ignoreProjectDependencies>true</ignoreProjectDependencies>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- Before the compiler, not at packaging: the tests and the other modules see the classes that are published. -->
            <plugin>
                <artifactId>maven-antrun-plugin</artifactId>
                <dependencies>
                    <dependency>
                        <groupId>com.eed3si9n.jarjar</groupId>
                        <artifactId>jarjar</artifactId>
                        <version>1.18.1</version>
                    </dependency>
                </dependencies>
                <executions>
                    <execution>
                        <id>relocate</id>
                        <phase>process-sources</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <!-- The classes that we use, and what these need. The compiler reports one that is missing here. -->
                                <echo file="${shaded.directory}/jarjar.rules">rule com.google.protobuf.** ${shaded.package}.protobuf.@1
keep com.google.protobuf.Generated
keep com.google.protobuf.GeneratedFile
keep com.google.protobuf.GeneratedMessage
keep com.google.protobuf.RuntimeVersion
keep com.google.protobuf.UnsafeByteOperations
keep com.google.protobuf.RepeatedFieldBuilder
keep com.google.protobuf.MapEntry
rule org.bouncycastle.** ${shaded.package}.bouncycastle.@1
keep org.bouncycastle.asn1.ASN1Encoding
keep org.bouncycastle.asn1.x500.X500NameBuilder
keep org.bouncycastle.asn1.x509.V3TBSCertificateGenerator
keep org.bouncycastle.asn1.x9.X9ObjectIdentifiers
keep org.bouncycastle.crypto.signers.Ed25519Signer
rule tools.jackson.** ${shaded.package}.jackson.@1
keep tools.jackson.core.json.JsonFactory</echo>
                                <!-- Only classes, so that no signature, service or resource comes along. -->
                                <delete file="${shaded.directory}/original.jar"/>
                                <zip destfile="${shaded.directory}/original.jar" compress="false">
                                    <zipfileset src="${com.google.protobuf:protobuf-java:jar}" includes="com/google/protobuf/*.class"/>
                                    <zipfileset src="${org.bouncycastle:bcprov-jdk18on:jar}" includes="org/**/*.class"/>
                                    <zipfileset src="${tools.jackson.core:jackson-core:jar}" includes="tools/**/*.class"/>
                                </zip>
                                <java classname="com.eed3si9n.jarjar.Main" classpathref="maven.plugin.classpath" fork="true" failonerror="true">
                                    <jvmarg value="-XX:TieredStopAtLevel=1"/>
                                    <arg value="process"/>
                                    <arg file="${shaded.directory}/jarjar.rules"/>
                                    <arg file="${shaded.directory}/original.jar"/>
                                    <arg file="${shaded.directory}/relocated.jar"/>
                                </java>
                                <unzip src="${shaded.directory}/relocated.jar" dest="${project.build.outputDirectory}">
                                    <patternset includes="**/*.class"/>
                                </unzip>
                                <unzip src="${tools.jackson.core:jackson-core:jar}" dest="${project.build.outputDirectory}/META-INF/licenses/jackson-core">
                                    <patternset includes="META-INF/*LICENSE META-INF/NOTICE"/>
                                    <flattenmapper/>
                                </unzip>
                                <replace dir="${project.build.directory}/generated-sources/protobuf" encoding="UTF-8"
                                         token="com.google.protobuf" value="${shaded.package}.protobuf"/>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-source-plugin</artifactId>
            </plugin>
            <plugin>
                <artifactId>maven-javadoc-plugin</artifactId>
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
                    <groupId>com.tngtech.archunit</groupId>
                    <artifactId>archunit-junit5</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>com.code-intelligence</groupId>
                    <artifactId>jazzer-junit</artifactId>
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
                            <!-- These sources need the core, so test-support cannot compile them. -->
                            <execution>
                                <id>test-support</id>
                                <goals>
                                    <goal>add-test-source</goal>
                                </goals>
                                <configuration>
                                    <sources>../test-support/src/nodes/java</sources>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- The long tests wait four fifths of their time. -->
            <id>long</id>
            <properties>
                <tests.forks>4</tests.forks>
            </properties>
        </profile>
    </profiles>
</project>
