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

    <artifactId>suanpan-analytics</artifactId>
    <name>Suanpan :: analytics</name>
    <description>The verbs sql and report, and the export to Parquet, on DuckDB.</description>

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
            <artifactId>suanpan-backoffice</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-node</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-settlement</artifactId>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
        </dependency>
        <dependency>
            <groupId>com.github.luben</groupId>
            <artifactId>zstd-jni</artifactId>
        </dependency>
        <dependency>
            <groupId>org.duckdb</groupId>
            <artifactId>duckdb_jdbc</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jline</groupId>
            <artifactId>jline-reader</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jline</groupId>
            <artifactId>jline-terminal</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-engine</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-backoffice</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
