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

    <artifactId>muster-overlay-net</artifactId>
    <name>Muster overlay-net</name>
    <description>Overlay networks on one node: plans, links, load balancing, DNS.</description>

    <dependencies>
        <!-- Networks, endpoints and their tables. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-api</artifactId>
        </dependency>
        <!-- The keys of WireGuard's links. -->
        <dependency>
            <groupId>org.bouncycastle</groupId>
            <artifactId>bcprov-jdk18on</artifactId>
        </dependency>
    </dependencies>
</project>
