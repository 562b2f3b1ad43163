<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.suanpan</groupId>
        <artifactId>suanpan-parent</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>suanpan-gateway-adapter</artifactId>
    <packaging>pom</packaging>

    <name>Suanpan :: gateway-adapter</name>
    <description>What gateways link against or talk to, one submodule a door.</description>

    <modules>
        <module>text</module>
        <module>http</module>
        <module>client</module>
        <module>iso8583</module>
        <module>tcp</module>
        <module>testkit</module>
        <module>spring-boot-starter</module>
        <module>seata</module>
    </modules>
</project>
