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

    <artifactId>muster-dashboard</artifactId>
    <name>Muster dashboard</name>
    <description>The dashboard's pages, forms and sessions.</description>

    <dependencies>
        <!-- The state that it shows, and the calls that it makes. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-manager-core</artifactId>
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
        <!-- The QR code that sets up a second factor. -->
        <dependency>
            <groupId>com.google.zxing</groupId>
            <artifactId>core</artifactId>
        </dependency>
        <!-- Simulated clusters for the tests. -->
        <dependency>
            <groupId>dev.muster</groupId>
            <artifactId>muster-manager-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
            </resource>
            <!-- The recipes that "New stack" offers are the files that the manual and the tests use. -->
            <resource>
                <directory>../../deploy/examples</directory>
                <targetPath>recipes</targetPath>
                <includes>
                    <include>app/stack.yml</include>
                    <include>etcd/stack.yml</include>
                    <include>redis/stack.yml</include>
                    <include>redis/member.sh</include>
                </includes>
            </resource>
        </resources>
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
