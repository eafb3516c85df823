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

    <artifactId>muster-manager</artifactId>
    <packaging>pom</packaging>
    <name>Muster manager</name>
    <description>The manager role, and its dashboard.</description>

    <modules>
        <module>core</module>
        <module>dashboard</module>
    </modules>
</project>
