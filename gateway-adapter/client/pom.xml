<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.suanpan</groupId>
        <artifactId>suanpan-gateway-adapter</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>suanpan-client</artifactId>
    <name>Suanpan :: gateway-adapter :: client</name>
    <description>The Java client of the binary TCP server, for Java 8 and later, without dependencies.</description>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <!-- Gateways still run on it. The tests do not. -->
                    <release>8</release>
                    <testRelease>${java.release}</testRelease>
                    <compilerArgs combine.children="append">
                        <!-- Silences javac's note that release 8 is obsolete. -->
                        <arg>-Xlint:-options</arg>
                    </compilerArgs>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- All dependencies of the tests stand here, so that -Dalone builds the module without them. -->
        <profile>
            <id>tests</id>
            <activation>
                <property>
                    <name>!alone</name>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.suanpan</groupId>
                    <artifactId>suanpan-engine</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.suanpan</groupId>
                    <artifactId>suanpan-engine</artifactId>
                    <type>test-jar</type>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
