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

    <artifactId>muster-integration-tests</artifactId>
    <name>Muster integration tests</name>
    <description>What needs more than one module: architecture rules, simulation, clusters, real clients, faults.</description>

    <dependencies>
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-transport</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-stack-spec</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-overlay-net</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-manager-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-worker</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-cli</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-node</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Checks which package may import which. -->
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- One of Docker's clients that cluster tests are run with. -->
        <dependency>
            <groupId>com.github.docker-java</groupId>
            <artifactId>docker-java-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.github.docker-java</groupId>
            <artifactId>docker-java-transport-zerodep</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.testcontainers</groupId>
            <artifactId>testcontainers</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
