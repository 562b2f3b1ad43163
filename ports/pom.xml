<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.suanpan</groupId>
        <artifactId>suanpan-parent</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>suanpan-ports</artifactId>
    <name>Suanpan :: ports</name>
    <description>The HTTP port and the TCP port of a server, for an embedded node.</description>

    <dependencies>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-engine</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-node</artifactId>
            <!-- Only the command line needs these. -->
            <exclusions>
                <exclusion>
                    <groupId>io.suanpan</groupId>
                    <artifactId>suanpan-iso8583</artifactId>
                </exclusion>
                <exclusion>
                    <groupId>io.suanpan</groupId>
                    <artifactId>suanpan-migration</artifactId>
                </exclusion>
                <exclusion>
                    <groupId>info.picocli</groupId>
                    <artifactId>picocli</artifactId>
                </exclusion>
                <exclusion>
                    <groupId>me.tongfei</groupId>
                    <artifactId>progressbar</artifactId>
                </exclusion>
                <exclusion>
                    <groupId>org.dhatim</groupId>
                    <artifactId>fastexcel</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <!-- For /v1/payouts. The node has all libraries that this part of settlement needs. -->
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-settlement</artifactId>
            <scope>runtime</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-engine</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <!-- The tests have no Logback, because an application need not have it. -->
        <dependency>
            <groupId>io.netty</groupId>
            <artifactId>netty-pkitesting</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
