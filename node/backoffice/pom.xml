<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.suanpan</groupId>
        <artifactId>suanpan-parent</artifactId>
        <version>0.8.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>suanpan-backoffice</artifactId>
    <name>Suanpan :: backoffice</name>
    <description>Exports, statements, audits, events and restores, from the files of a node.</description>

    <properties>
        <test.default-forks>2</test.default-forks>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-engine</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-journal</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-snapshot</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-text</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-settings</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>com.typesafe</groupId>
            <artifactId>config</artifactId>
        </dependency>
        <dependency>
            <groupId>de.siegmar</groupId>
            <artifactId>fastcsv</artifactId>
        </dependency>
        <dependency>
            <groupId>org.dhatim</groupId>
            <artifactId>fastexcel</artifactId>
        </dependency>
        <dependency>
            <groupId>com.google.code.externalsortinginjava</groupId>
            <artifactId>externalsortinginjava</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-engine</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-testkit</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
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
                        <id>forgeries</id>
                        <goals>
                            <!-- Orders and forged snapshots, which the tests of other modules use too. -->
                            <goal>test-jar</goal>
                        </goals>
                        <configuration>
                            <!-- Empty where tests are not even compiled, but there: other modules' poms name it. -->
                            <skip>false</skip>
                            <excludes>
                                <!-- Node's tests log as node does. -->
                                <exclude>logback-test.xml</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
