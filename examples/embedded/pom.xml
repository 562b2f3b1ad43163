<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>4.2.1</version>
        <relativePath/>
    </parent>

    <groupId>com.example</groupId>
    <artifactId>shop</artifactId>
    <version>1.0</version>
    <name>Shop with an embedded Suanpan node</name>

    <properties>
        <java.version>25</java.version>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-webmvc</artifactId>
        </dependency>
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-spring-boot-starter</artifactId>
            <version>0.8.0</version>
        </dependency>
        <!-- The node with its ports. Without ports, suanpan-standalone is enough. -->
        <dependency>
            <groupId>io.suanpan</groupId>
            <artifactId>suanpan-ports</artifactId>
            <version>0.8.0</version>
        </dependency>
    </dependencies>

    <build>
        <finalName>shop</finalName>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <archive>
                        <manifestEntries>
                            <!-- Java gives the program this access when it runs with java -jar. -->
                            <Add-Opens>java.base/jdk.internal.misc java.base/java.lang.reflect java.base/sun.nio.ch java.base/java.util.zip</Add-Opens>
                            <Add-Exports>java.base/jdk.internal.ref</Add-Exports>
                            <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                        </manifestEntries>
                    </archive>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-maven-plugin</artifactId>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- Takes RocksDB for one platform instead of all. -->
            <id>linux64</id>
            <activation>
                <os>
                    <name>linux</name>
                    <arch>amd64</arch>
                </os>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.suanpan</groupId>
                    <artifactId>suanpan-ports</artifactId>
                    <version>0.8.0</version>
                    <exclusions>
                        <exclusion>
                            <groupId>org.rocksdb</groupId>
                            <artifactId>rocksdbjni</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
                <dependency>
                    <groupId>org.rocksdb</groupId>
                    <artifactId>rocksdbjni</artifactId>
                    <version>11.14.0</version>
                    <classifier>linux64</classifier>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
