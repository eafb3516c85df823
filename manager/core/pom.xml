<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.muster</groupId>
        <artifactId>muster-manager</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>muster-manager-core</artifactId>
    <name>Muster manager core</name>
    <description>Cluster state, consensus, control loops and the control API.</description>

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
        <!-- The JSON of requests, of external authorities and of scrape targets. -->
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <!-- Certificates of routes. -->
        <dependency>
            <groupId>org.shredzone.acme4j</groupId>
            <artifactId>acme4j-client</artifactId>
        </dependency>
        <!-- HttpDialer calls webhooks, certificate authorities and identity providers with it. -->
        <dependency>
            <groupId>org.apache.httpcomponents.client5</groupId>
            <artifactId>httpclient5</artifactId>
        </dependency>
        <!-- Notifications by email. -->
        <dependency>
            <groupId>org.eclipse.angus</groupId>
            <artifactId>angus-mail</artifactId>
        </dependency>
        <!-- Schedules. -->
        <dependency>
            <groupId>com.cronutils</groupId>
            <artifactId>cron-utils</artifactId>
        </dependency>
        <!-- Searches in logs. -->
        <dependency>
            <groupId>com.google.re2j</groupId>
            <artifactId>re2j</artifactId>
        </dependency>
        <!-- Free ports for the tests' servers. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-host</artifactId>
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
