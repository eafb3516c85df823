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

    <artifactId>muster-stack-spec</artifactId>
    <name>Muster stack-spec</name>
    <description>Converts stack files to specs, or reports errors with file, line and column.</description>

    <dependencies>
        <!-- The specs that this module produces. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-api</artifactId>
        </dependency>
        <!-- Only brings SnakeYAML, in the version that Jackson tests. This module reads SnakeYAML's node tree,
             because Jackson's own tree loses positions, anchors and merges. -->
        <dependency>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
        </dependency>
    </dependencies>
</project>
