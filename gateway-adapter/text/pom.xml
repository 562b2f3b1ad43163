<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.suanpan</groupId>
        <artifactId>suanpan-gateway-adapter</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>suanpan-text</artifactId>
    <name>Suanpan :: gateway-adapter :: text</name>
    <description>The text form of commands and results (NDJSON), shared by exec and HTTP.</description>

    <dependencies>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-engine</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-engine</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.code-intelligence</groupId>
            <artifactId>jazzer</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
