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

    <artifactId>muster-proto</artifactId>
    <packaging>pom</packaging>
    <name>Muster proto</name>
    <description>The messages between processes, and their transports.</description>

    <modules>
        <module>host</module>
        <module>api</module>
        <module>transport</module>
    </modules>
</project>
