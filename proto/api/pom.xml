<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.muster</groupId>
        <artifactId>muster-proto</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>muster-api</artifactId>
    <name>Muster api</name>
    <description>The object model, the calls, and the rules of specs. No gRPC, no Netty.</description>

    <dependencies>
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-host</artifactId>
        </dependency>
        <!-- The messages: the object model of the whole project. -->
        <dependency>
            <groupId>com.google.protobuf</groupId>
            <artifactId>protobuf-java</artifactId>
        </dependency>
        <!-- Byte-order marks in users' files. -->
        <dependency>
            <groupId>commons-io</groupId>
            <artifactId>commons-io</artifactId>
        </dependency>
        <!-- Searches in logs. Only the daemon searches, so the command does not carry it. -->
        <dependency>
            <groupId>com.google.re2j</groupId>
            <artifactId>re2j</artifactId>
            <optional>true</optional>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>io.github.ascopes</groupId>
                <artifactId>protobuf-maven-plugin</artifactId>
            </plugin>
        </plugins>
    </build>
</project>
