<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.muster</groupId>
        <artifactId>muster-deploy</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>muster-cli</artifactId>
    <name>Muster cli</name>
    <description>The muster command. It must start fast: no gRPC, no Netty.</description>

    <dependencies>
        <!-- The messages that the command sends as protobuf over HTTP. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-api</artifactId>
        </dependency>
        <!-- Stack files are read on the user's machine. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-stack-spec</artifactId>
        </dependency>
        <!-- The command line. -->
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <!-- JSON output of inspect and of formats. -->
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <!-- build.properties says what was built, and from what; scripts are copied unfiltered. -->
            <resource>
                <directory>src/main/resources</directory>
                <filtering>true</filtering>
                <includes>
                    <include>**/*.properties</include>
                </includes>
            </resource>
            <resource>
                <directory>src/main/resources</directory>
                <filtering>false</filtering>
                <excludes>
                    <exclude>**/*.properties</exclude>
                </excludes>
            </resource>
        </resources>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>lib</id>
                        <phase>package</phase>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
