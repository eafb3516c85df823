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

    <artifactId>muster-node</artifactId>
    <name>Muster node</name>
    <description>The musterd daemon: composes worker and manager.</description>

    <dependencies>
        <!-- The manager role, with its dashboard. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-dashboard</artifactId>
        </dependency>
        <!-- Docker's API, and with it the worker role. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-docker-api</artifactId>
        </dependency>
        <!-- Options of musterd. -->
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <!-- The metrics pages. -->
        <dependency>
            <groupId>io.prometheus</groupId>
            <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        </dependency>
        <!-- Ratis logs by SLF4J: this sends it to java.util.logging, like our own logs. -->
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-jdk14</artifactId>
            <scope>runtime</scope>
        </dependency>
        <!-- Stored states for the tests of conversions. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-manager-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <!-- build.properties says what was built, and from what. -->
            <resource>
                <directory>src/main/resources</directory>
                <filtering>true</filtering>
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
