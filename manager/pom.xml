<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.muster</groupId>
        <artifactId>muster</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>

    <artifactId>muster-manager</artifactId>
    <name>Muster manager</name>
    <description>Cluster state, consensus, control loops and the cluster half of the Docker API.</description>

    <dependencies>
        <!-- The object model, and the channels. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-transport</artifactId>
        </dependency>
        <!-- Stack deploys are checked and expanded on the manager too. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-stack-spec</artifactId>
        </dependency>
        <!-- Consensus. -->
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-server</artifactId>
        </dependency>
        <!-- Transport of consensus. -->
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-grpc</artifactId>
        </dependency>
        <!-- Membership changes. -->
        <dependency>
            <groupId>org.apache.ratis</groupId>
            <artifactId>ratis-client</artifactId>
        </dependency>
        <!-- Docker's JSON. -->
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <!-- The dashboard's pages. -->
        <dependency>
            <groupId>gg.jte</groupId>
            <artifactId>jte-runtime</artifactId>
        </dependency>
        <!-- Tokens of identity providers, for logins to the dashboard. -->
        <dependency>
            <groupId>com.nimbusds</groupId>
            <artifactId>nimbus-jose-jwt</artifactId>
        </dependency>
        <!-- Searches in logs. -->
        <dependency>
            <groupId>com.google.re2j</groupId>
            <artifactId>re2j</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>gg.jte</groupId>
                <artifactId>jte-maven-plugin</artifactId>
                <configuration>
                    <sourceDirectory>${project.basedir}/src/main/jte</sourceDirectory>
                    <contentType>Html</contentType>
                    <packageName>dev.muster.manager.dashboard.page</packageName>
                    <trimControlStructures>true</trimControlStructures>
                </configuration>
                <executions>
                    <execution>
                        <phase>generate-sources</phase>
                        <goals>
                            <goal>generate</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
