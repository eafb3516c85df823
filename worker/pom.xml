<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.muster</groupId>
        <artifactId>muster</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>muster-worker</artifactId>
    <name>Muster worker</name>
    <description>The agent: tasks as containers on one node.</description>

    <dependencies>
        <!-- Assignments and status, and the channels. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-transport</artifactId>
        </dependency>
        <!-- HttpDialer calls registries with it. -->
        <dependency>
            <groupId>org.apache.httpcomponents.client5</groupId>
            <artifactId>httpclient5</artifactId>
        </dependency>
        <!-- The networks of the worker's tasks. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-overlay-net</artifactId>
        </dependency>
        <!-- OCI specs, and the documents of images. -->
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <!-- hosts.toml: how registries and their mirrors are configured. -->
        <dependency>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-toml</artifactId>
        </dependency>
        <!-- CDI files, which describe devices. -->
        <dependency>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
        </dependency>
        <!-- Searches in logs. -->
        <dependency>
            <groupId>com.google.re2j</groupId>
            <artifactId>re2j</artifactId>
        </dependency>
        <!-- Free ports for the tests' servers. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-host</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>io.github.ascopes</groupId>
                <artifactId>protobuf-maven-plugin</artifactId>
                <!-- The part of containerd's API that the worker calls. -->
                <configuration>
                    <binaryMavenPlugins>
                        <binaryMavenPlugin>
                            <groupId>io.grpc</groupId>
                            <artifactId>protoc-gen-grpc-java</artifactId>
                            <version>${protoc-gen-grpc-java.version}</version>
                            <!-- No @Generated: it would need an annotation library at compile time. -->
                            <options>@generated=omit</options>
                        </binaryMavenPlugin>
                    </binaryMavenPlugins>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <id>fixtures</id>
                        <phase>package</phase>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
