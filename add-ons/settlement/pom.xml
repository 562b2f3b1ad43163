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

    <artifactId>suanpan-settlement</artifactId>
    <name>Suanpan :: settlement</name>
    <description>Reconciliation, payouts and the end-of-day run, with their subcommands.</description>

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
            <artifactId>suanpan-access</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-journal</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-text</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-http</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-client</artifactId>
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
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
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
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-node</artifactId>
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
        <dependency>
            <!-- An independent reader and writer of ISO 20022. -->
            <groupId>com.prowidesoftware</groupId>
            <artifactId>pw-iso20022</artifactId>
        </dependency>
        <dependency>
            <groupId>com.sun.xml.bind</groupId>
            <artifactId>jaxb-impl</artifactId>
        </dependency>
    </dependencies>
</project>
