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

    <artifactId>muster-deploy</artifactId>
    <packaging>pom</packaging>
    <name>Muster deploy</name>
    <description>How Muster reaches a host: the command, the daemon, the distribution.</description>

    <modules>
        <module>cli</module>
        <module>docker-api</module>
        <module>node</module>
        <module>packaging</module>
    </modules>
</project>
