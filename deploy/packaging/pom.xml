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
    <artifactId>muster-packaging</artifactId>
    <name>Muster packaging</name>
    <description>The tools that build the packages. Only the training for the command's start-up cache is shipped.</description>
    <dependencies>
        <!-- The two programs, and with them everything that is shipped. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-cli</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-node</artifactId>
        </dependency>
    </dependencies>
    <build>
        <plugins>
            <plugin>
                <!-- Writes target/bom.json: all libraries with their checksums, licences and dependencies. -->
                <groupId>org.cyclonedx</groupId>
                <artifactId>cyclonedx-maven-plugin</artifactId>
                <version>2.9.3</version>
                <executions>
                    <execution>
                        <goals>
                            <goal>makeBom</goal>
                        </goals>
                        <configuration>
                            <schemaVersion>1.6</schemaVersion>
                            <outputFormat>json</outputFormat>
                            <includeProvidedScope>false</includeProvidedScope>
                            <skipAttach>true</skipAttach>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
