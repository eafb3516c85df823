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

    <artifactId>muster-docker-api</artifactId>
    <name>Muster Docker API</name>
    <description>Docker's Engine API, served by the manager and the worker.</description>

    <dependencies>
        <!-- The cluster's objects. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-manager-core</artifactId>
        </dependency>
        <!-- This node's containers, images and volumes. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-worker</artifactId>
        </dependency>
        <!-- Clusters in memory, for the tests. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-manager-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <!-- Fake containers, for the tests. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-worker</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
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
