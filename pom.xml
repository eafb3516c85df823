<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>dev.muster</groupId>
    <artifactId>muster</artifactId>
    <version>${revision}</version>
    <packaging>pom</packaging>
    <name>Muster</name>
    <description>A multi-host container orchestrator: swarm mode as its own program.</description>
    <licenses>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
        </license>
    </licenses>

    <!-- deploy/docs/architecture.md says which module uses which. -->
    <modules>
        <module>proto</module>
        <module>stack-spec</module>
        <module>overlay-net</module>
        <module>manager</module>
        <module>worker</module>
        <module>deploy</module>
        <module>integration-tests</module>
    </modules>

    <properties>
        <!-- Muster's version. The first heading of CHANGELOG.md names it too. -->
        <revision>0.4.0</revision>
        <maven.compiler.release>25</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <!-- The time of the files in the jars. It is fixed, because Maven keeps an unchanged jar from the build of an earlier commit. -->
        <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

        <!-- Libraries. -->
        <jte.version>3.2.5</jte.version>
        <nimbus-jose-jwt.version>10.10</nimbus-jose-jwt.version>
        <zxing.version>3.5.4</zxing.version>
        <acme4j.version>4.0.0</acme4j.version>
        <!-- Coverage-guided fuzzing. Only deploy/fuzz.sh fetches it. -->
        <jazzer.version>0.30.0</jazzer.version>
        <angus-mail.version>2.0.5</angus-mail.version>
        <archunit.version>1.5.0</archunit.version>
        <assertj.version>3.27.7</assertj.version>
        <awaitility.version>4.4.0</awaitility.version>
        <bouncycastle.version>1.87</bouncycastle.version>
        <docker-java.version>3.7.1</docker-java.version>
        <commons-compress.version>1.28.0</commons-compress.version>
        <commons-io.version>2.20.0</commons-io.version>
        <cron-utils.version>9.2.1</cron-utils.version>
        <grpc.version>1.85.1</grpc.version>
        <httpclient.version>5.6.4</httpclient.version>
        <jackson.version>2.21.8</jackson.version>
        <jspecify.version>1.0.1</jspecify.version>
        <junit.version>6.1.3</junit.version>
        <micrometer.version>1.17.2</micrometer.version>
        <netty.version>4.2.18.Final</netty.version>
        <picocli.version>4.7.7</picocli.version>
        <prometheus.version>1.7.0</prometheus.version>
        <protobuf.version>4.36.2</protobuf.version>
        <ratis.version>3.3.0</ratis.version>
        <re2j.version>1.8</re2j.version>
        <slf4j.version>2.0.18</slf4j.version>
        <testcontainers.version>2.0.5</testcontainers.version>

        <!-- Build tools. The gRPC generator is older than the runtime: its code runs on every later runtime. -->
        <errorprone.version>2.52.0</errorprone.version>
        <nullaway.version>0.14.4</nullaway.version>
        <palantir-java-format.version>2.103.0</palantir-java-format.version>
        <protoc-gen-grpc-java.version>1.83.1</protoc-gen-grpc-java.version>

        <errorprone.plugin>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode</errorprone.plugin>
        <errorprone.generated>.*/target/generated-(test-)?sources/.*</errorprone.generated>
        <!-- The test sources that Error Prone leaves out. deploy/lint.sh names those that are the same as in the last release. -->
        <errorprone.skippedTests>${errorprone.generated}</errorprone.skippedTests>
        <!-- With a commit, the formatter looks only at the files that have changed since. -->
        <spotless.since>NONE</spotless.since>

        <!-- The build scripts set the abbreviated commit and its time. -->
        <muster.commit>unknown</muster.commit>
        <muster.commit.time>${project.build.outputTimestamp}</muster.commit.time>
        <!-- The tags of the tests that `mvn verify` leaves out; the profile "all" includes them. -->
        <excludedGroups>kernel,slow,cluster</excludedGroups>
        <!-- Most modules wait for the one before, so a module's test classes run in two JVMs. -->
        <forkCount>2</forkCount>
    </properties>

    <dependencyManagement>
        <dependencies>
            <!-- Our own modules. -->
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-host</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-host</artifactId>
                <version>${project.version}</version>
                <type>test-jar</type>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-api</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-transport</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-stack-spec</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-overlay-net</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-manager-core</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-manager-core</artifactId>
                <version>${project.version}</version>
                <type>test-jar</type>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-dashboard</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-worker</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-worker</artifactId>
                <version>${project.version}</version>
                <type>test-jar</type>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-docker-api</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-docker-api</artifactId>
                <version>${project.version}</version>
                <type>test-jar</type>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-cli</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>dev.muster</groupId>
                <artifactId>muster-node</artifactId>
                <version>${project.version}</version>
            </dependency>

            <!-- Netty serves HTTP and carries gRPC; before gRPC's bom, so that one Netty version wins. -->
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-bom</artifactId>
                <version>${netty.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <!-- The messages are the object model; newer than the version gRPC asks for, to match protoc. -->
            <dependency>
                <groupId>com.google.protobuf</groupId>
                <artifactId>protobuf-java</artifactId>
                <version>${protobuf.version}</version>
            </dependency>
            <!-- gRPC is the protocol between nodes, and to containerd. -->
            <dependency>
                <groupId>io.grpc</groupId>
                <artifactId>grpc-bom</artifactId>
                <version>${grpc.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <!-- The cluster's certificate authority: certificate requests and X.509 building. -->
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcpkix-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcprov-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <!-- Docker's JSON and OCI specs (databind); the version of SnakeYAML (dataformat-yaml: see stack-spec). -->
            <dependency>
                <groupId>com.fasterxml.jackson</groupId>
                <artifactId>jackson-bom</artifactId>
                <version>${jackson.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <!-- Raft: consensus among managers. -->
            <dependency>
                <groupId>org.apache.ratis</groupId>
                <artifactId>ratis-server</artifactId>
                <version>${ratis.version}</version>
            </dependency>
            <!-- Raft's transport between managers (gRPC, shaded). -->
            <dependency>
                <groupId>org.apache.ratis</groupId>
                <artifactId>ratis-grpc</artifactId>
                <version>${ratis.version}</version>
            </dependency>
            <!-- Raft's client: membership changes and forwarding to the leader. -->
            <dependency>
                <groupId>org.apache.ratis</groupId>
                <artifactId>ratis-client</artifactId>
                <version>${ratis.version}</version>
            </dependency>
            <!-- Counters and timers, and their Prometheus text for /metrics. -->
            <dependency>
                <groupId>io.micrometer</groupId>
                <artifactId>micrometer-bom</artifactId>
                <version>${micrometer.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <!-- The text that Prometheus reads, in the version that Micrometer brings. -->
            <dependency>
                <groupId>io.prometheus</groupId>
                <artifactId>prometheus-metrics-exposition-textformats</artifactId>
                <version>${prometheus.version}</version>
            </dependency>
            <!-- Command lines of muster and musterd. -->
            <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli</artifactId>
                <version>${picocli.version}</version>
            </dependency>
            <!-- Ratis logs by SLF4J; one version for it and the binding. -->
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-api</artifactId>
                <version>${slf4j.version}</version>
            </dependency>
            <!-- Sends SLF4J to java.util.logging, where our own System.Logger goes too. -->
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-jdk14</artifactId>
                <version>${slf4j.version}</version>
            </dependency>
            <!-- @NullMarked and @Nullable; read by the compiler and by people, not needed at run time. -->
            <dependency>
                <groupId>org.jspecify</groupId>
                <artifactId>jspecify</artifactId>
                <version>${jspecify.version}</version>
            </dependency>
            <!-- Only pinned: gRPC, Guava and Gson ask for different versions of these annotations. -->
            <dependency>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_annotations</artifactId>
                <version>${errorprone.version}</version>
            </dependency>
            <!-- The test runner. -->
            <dependency>
                <groupId>org.junit</groupId>
                <artifactId>junit-bom</artifactId>
                <version>${junit.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <!-- Assertions on whole values. -->
            <dependency>
                <groupId>org.assertj</groupId>
                <artifactId>assertj-core</artifactId>
                <version>${assertj.version}</version>
            </dependency>
            <!-- Tests wait for a condition with a time limit, without loops of their own. -->
            <dependency>
                <groupId>org.awaitility</groupId>
                <artifactId>awaitility</artifactId>
                <version>${awaitility.version}</version>
            </dependency>
            <!-- Architecture tests: which package may import which. -->
            <dependency>
                <groupId>com.tngtech.archunit</groupId>
                <artifactId>archunit</artifactId>
                <version>${archunit.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.docker-java</groupId>
                <artifactId>docker-java-core</artifactId>
                <version>${docker-java.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.docker-java</groupId>
                <artifactId>docker-java-transport-zerodep</artifactId>
                <version>${docker-java.version}</version>
            </dependency>
            <dependency>
                <groupId>org.testcontainers</groupId>
                <artifactId>testcontainers</artifactId>
                <version>${testcontainers.version}</version>
            </dependency>
            <!-- Users search logs on all nodes with patterns of their own: this engine takes linear time for every pattern, the JDK's does not. -->
            <dependency>
                <groupId>com.google.re2j</groupId>
                <artifactId>re2j</artifactId>
                <version>${re2j.version}</version>
            </dependency>
            <!-- ACME for the certificates of routes: signed requests, nonces, and the authority's advice on renewal. -->
            <dependency>
                <groupId>org.shredzone.acme4j</groupId>
                <artifactId>acme4j-client</artifactId>
                <version>${acme4j.version}</version>
            </dependency>
            <!-- Notifications by email: SMTP, its logins, and the encoding of headers and text. -->
            <dependency>
                <groupId>org.eclipse.angus</groupId>
                <artifactId>angus-mail</artifactId>
                <version>${angus-mail.version}</version>
            </dependency>
            <!-- Schedules in cron's grammar, whose rules for days and weeks are easy to get wrong. -->
            <dependency>
                <groupId>com.cronutils</groupId>
                <artifactId>cron-utils</artifactId>
                <version>${cron-utils.version}</version>
            </dependency>
            <!-- Tar archives come from users and registries: a well-tested library parses them. -->
            <dependency>
                <groupId>org.apache.commons</groupId>
                <artifactId>commons-compress</artifactId>
                <version>${commons-compress.version}</version>
            </dependency>
            <!-- Byte-order marks. Commons Compress needs it too: keep the version that it asks for. -->
            <dependency>
                <groupId>commons-io</groupId>
                <artifactId>commons-io</artifactId>
                <version>${commons-io.version}</version>
            </dependency>
            <!-- The daemon's HTTP client. Unlike the JDK's, it tries all addresses of a name. -->
            <dependency>
                <groupId>org.apache.httpcomponents.client5</groupId>
                <artifactId>httpclient5</artifactId>
                <version>${httpclient.version}</version>
            </dependency>
            <!-- The dashboard's pages: templates that the build type-checks, with context-aware escaping. -->
            <dependency>
                <groupId>gg.jte</groupId>
                <artifactId>jte-runtime</artifactId>
                <version>${jte.version}</version>
            </dependency>
            <!-- The QR code that sets up a second factor. It has no dependencies. -->
            <dependency>
                <groupId>com.google.zxing</groupId>
                <artifactId>core</artifactId>
                <version>${zxing.version}</version>
            </dependency>
            <!-- Tokens of identity providers: a well-tested library checks signatures and claims. -->
            <dependency>
                <groupId>com.nimbusds</groupId>
                <artifactId>nimbus-jose-jwt</artifactId>
                <version>${nimbus-jose-jwt.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <!-- What every module uses. -->
    <dependencies>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- deploy/test.sh runs several parts of one build's tests side by side with it. -->
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-console</artifactId>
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
    </dependencies>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>3.5.1</version>
                    <executions>
                        <execution>
                            <!-- A module's test classes, for the tests of others. Empty if tests are not compiled: Maven asks for it anyway. -->
                            <id>fixtures</id>
                            <goals>
                                <goal>test-jar</goal>
                            </goals>
                            <phase>none</phase>
                            <configuration>
                                <skip>false</skip>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-deploy-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-site-plugin</artifactId>
                    <version>3.22.0</version>
                </plugin>
                <plugin>
                    <!-- Generates the messages and gRPC stubs from src/main/proto.
                         The last line of releases that runs on Maven 3.8: 4.x and 5.x ask for 3.9.6. -->
                    <groupId>io.github.ascopes</groupId>
                    <artifactId>protobuf-maven-plugin</artifactId>
                    <version>3.10.3</version>
                    <configuration>
                        <protocVersion>${protobuf.version}</protocVersion>
                        <!-- A module that uses these messages does not generate them again. -->
                        <embedSourcesInClassOutputs>false</embedSourcesInClassOutputs>
                    </configuration>
                    <executions>
                        <execution>
                            <goals>
                                <goal>generate</goal>
                            </goals>
                        </execution>
                    </executions>
                </plugin>
                <plugin>
                    <!-- Generates Java from the dashboard's templates; only the dashboard uses it. -->
                    <groupId>gg.jte</groupId>
                    <artifactId>jte-maven-plugin</artifactId>
                    <version>${jte.version}</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <version>3.11.0</version>
                    <executions>
                        <execution>
                            <!-- A program is its jar and target/lib, nothing shaded; bound only in deploy/cli and deploy/node. -->
                            <id>lib</id>
                            <goals>
                                <goal>copy-dependencies</goal>
                            </goals>
                            <phase>none</phase>
                            <configuration>
                                <outputDirectory>${project.build.directory}/lib</outputDirectory>
                                <includeScope>runtime</includeScope>
                            </configuration>
                        </execution>
                    </executions>
                </plugin>
            </plugins>
        </pluginManagement>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-enforcer-plugin</artifactId>
                <version>3.6.3</version>
                <executions>
                    <execution>
                        <id>rules</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <requireMavenVersion>
                                    <version>[3.8.7,)</version>
                                </requireMavenVersion>
                                <requireJavaVersion>
                                    <version>[25,)</version>
                                    <message>Muster builds with JDK 25 or later: set JAVA_HOME to one.</message>
                                </requireJavaVersion>
                                <banDuplicatePomDependencyVersions />
                                <dependencyConvergence />
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.16.0</version>
                <configuration>
                    <proc>none</proc>
                    <parameters>true</parameters>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>3.6.0</version>
                <configuration>
                    <!-- As in deploy/lib/test/junit.sh. Netty and Ratis load native code and use off-heap memory. A module's
                         tests are over before the C2 compiler or a parallel collector would pay off. -->
                    <argLine>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</argLine>
                    <includes>
                        <include>**/*Test.java</include>
                        <include>**/*IT.java</include>
                    </includes>
                    <redirectTestOutputToFile>true</redirectTestOutputToFile>
                    <failIfNoTests>false</failIfNoTests>
                    <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
                    <trimStackTrace>false</trimStackTrace>
                </configuration>
            </plugin>
            <plugin>
                <groupId>com.diffplug.spotless</groupId>
                <artifactId>spotless-maven-plugin</artifactId>
                <version>3.11.0</version>
                <configuration>
                    <ratchetFrom>${spotless.since}</ratchetFrom>
                    <java>
                        <includes>
                            <include>src/main/java/**/*.java</include>
                            <include>src/test/java/**/*.java</include>
                        </includes>
                        <palantirJavaFormat>
                            <version>${palantir-java-format.version}</version>
                        </palantirJavaFormat>
                        <trimTrailingWhitespace />
                        <endWithNewline />
                    </java>
                    <upToDateChecking>
                        <enabled>true</enabled>
                    </upToDateChecking>
                </configuration>
                <executions>
                    <execution>
                        <!-- `mvn spotless:apply` repairs what this finds. -->
                        <id>format</id>
                        <goals>
                            <goal>check</goal>
                        </goals>
                        <phase>verify</phase>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- Warnings are errors, and Error Prone and NullAway run with the compiler, unless -DskipLinters is given. -->
            <id>linters</id>
            <activation>
                <property>
                    <name>!skipLinters</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <configuration>
                            <showWarnings>true</showWarnings>
                            <showDeprecation>true</showDeprecation>
                            <compilerArgs>
                                <!-- Off: classfile (libraries name annotations that they do not ship), serial (nothing here is
                                     serialized by Java), processing (there are no processors). -->
                                <arg>-Xlint:all,-classfile,-processing,-serial</arg>
                                <arg>-Werror</arg>
                                <arg>-XDcompilePolicy=simple</arg>
                                <arg>--should-stop=ifError=FLOW</arg>
                            </compilerArgs>
                            <annotationProcessorPaths>
                                <path>
                                    <groupId>com.google.errorprone</groupId>
                                    <artifactId>error_prone_core</artifactId>
                                    <version>${errorprone.version}</version>
                                </path>
                                <!-- Holds the main sources to @NullMarked. -->
                                <path>
                                    <groupId>com.uber.nullaway</groupId>
                                    <artifactId>nullaway</artifactId>
                                    <version>${nullaway.version}</version>
                                </path>
                            </annotationProcessorPaths>
                        </configuration>
                        <executions>
                            <execution>
                                <id>default-compile</id>
                                <configuration>
                                    <compilerArgs combine.children="append">
                                        <arg>${errorprone.plugin} -XepExcludedPaths:${errorprone.generated} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:TreatGeneratedAsUnannotated=true</arg>
                                    </compilerArgs>
                                </configuration>
                            </execution>
                            <execution>
                                <!-- Without NullAway: JUnit sets fields after the constructor, and a null in a test only fails that test. -->
                                <id>default-testCompile</id>
                                <configuration>
                                    <compilerArgs combine.children="append">
                                        <arg>${errorprone.plugin} -XepExcludedPaths:${errorprone.skippedTests} -Xep:NullAway:OFF</arg>
                                    </compilerArgs>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- `mvn verify -Pall` runs the tests of all tags. A class that is named with -Dtest runs whatever its tags are. -->
            <id>all</id>
            <activation>
                <property>
                    <name>test</name>
                </property>
            </activation>
            <properties>
                <excludedGroups />
                <forkCount>1</forkCount>
            </properties>
        </profile>
    </profiles>
</project>
