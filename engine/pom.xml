<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.suanpan</groupId>
        <artifactId>suanpan-parent</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>suanpan-engine</artifactId>
    <name>Suanpan :: engine</name>
    <description>The pure core: command codec, ledger, state tables, digest, the ring and its stages.</description>

    <properties>
        <test.campaign-jit>${test.full-jit}</test.campaign-jit>
        <test.default-forks>2</test.default-forks>
        <sbe.schema>${project.basedir}/src/main/resources/io/suanpan/engine/suanpan-sbe.xml</sbe.schema>
        <sbe.output>${project.build.directory}/generated-sources/sbe</sbe.output>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.agrona</groupId>
            <artifactId>agrona</artifactId>
        </dependency>
        <dependency>
            <groupId>com.lmax</groupId>
            <artifactId>disruptor</artifactId>
        </dependency>
        <dependency>
            <groupId>org.jetbrains.lincheck</groupId>
            <artifactId>lincheck</artifactId>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
            </resource>
            <resource>
                <!-- The engine names the flags that an embedding application lacks. -->
                <directory>${house}/config</directory>
                <targetPath>io/suanpan/engine</targetPath>
                <includes>
                    <include>jvm.flags</include>
                </includes>
            </resource>
        </resources>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>exec-maven-plugin</artifactId>
                <dependencies>
                    <dependency>
                        <groupId>uk.co.real-logic</groupId>
                        <artifactId>sbe-tool</artifactId>
                        <version>${sbe.version}</version>
                    </dependency>
                </dependencies>
                <executions>
                    <execution>
                        <id>generate-sbe</id>
                        <phase>generate-sources</phase>
                        <goals>
                            <!-- A java of its own: the generator needs the flags of config/jvm.flags, which Maven's JVM does not have. -->
                            <goal>exec</goal>
                        </goals>
                        <configuration>
                            <executable>sh</executable>
                            <includePluginDependencies>true</includePluginDependencies>
                            <arguments>
                                <argument>${house}/config/generate</argument>
                                <argument>${sbe.schema}</argument>
                                <argument>${sbe.output}</argument>
                                <argument>${java.home}/bin/java</argument>
                                <argument>@${house}/config/jvm.flags</argument>
                                <argument>-Dsbe.output.dir=${sbe.output}</argument>
                                <argument>-Dsbe.target.language=java</argument>
                                <argument>-Dsbe.validation.stop.on.error=true</argument>
                                <argument>-Dsbe.validation.warnings.fatal=true</argument>
                                <argument>-Dsbe.java.generate.interfaces=true</argument>
                                <argument>-cp</argument>
                                <classpath/>
                                <argument>uk.co.real_logic.sbe.SbeTool</argument>
                                <argument>${sbe.schema}</argument>
                            </arguments>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>add-sbe-sources</id>
                        <phase>generate-sources</phase>
                        <goals>
                            <goal>add-source</goal>
                        </goals>
                        <configuration>
                            <sources>
                                <source>${sbe.output}</source>
                            </sources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- In a JVM of their own: the model checker rewrites the classes that it runs. -->
                        <id>model-checks</id>
                        <goals>
                            <goal>test</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/*ModelCheck.java</include>
                            </includes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <id>model-oracle</id>
                        <goals>
                            <!-- The slow model of the ledger, which other modules' tests use as their oracle. -->
                            <goal>test-jar</goal>
                        </goals>
                        <configuration>
                            <!-- Empty where tests are not even compiled, but there: other modules' poms name it. -->
                            <skip>false</skip>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <!-- mvn verify -Pstress -pl engine -DskipTests: what threads share without locks, on real memory. A slice of seconds as it is; with
             -Dstress.options="-m default -jvmArgsPrepend @$PWD/config/jvm.flags" minutes, in every way in which the JVM may compile it. -->
        <profile>
            <id>stress</id>
            <properties>
                <stress.options>-m quick -sc false -jvmArgs @${house}/config/jvm.flags</stress.options>
            </properties>
            <dependencies>
                <dependency>
                    <groupId>org.openjdk.jcstress</groupId>
                    <artifactId>jcstress-core</artifactId>
                </dependency>
            </dependencies>
            <build>
                <!-- Apart: the tests that other modules use are to know nothing of it. -->
                <directory>${project.basedir}/target/stress</directory>
                <plugins>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>build-helper-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>add-stress-sources</id>
                                <phase>generate-test-sources</phase>
                                <goals>
                                    <goal>add-test-source</goal>
                                </goals>
                                <configuration>
                                    <sources>
                                        <source>${project.basedir}/src/stress/java</source>
                                    </sources>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>default-testCompile</id>
                                <configuration>
                                    <annotationProcessorPaths combine.children="append">
                                        <path>
                                            <groupId>org.openjdk.jcstress</groupId>
                                            <artifactId>jcstress-core</artifactId>
                                            <version>${jcstress.version}</version>
                                        </path>
                                    </annotationProcessorPaths>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>exec-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>stress</id>
                                <phase>integration-test</phase>
                                <goals>
                                    <goal>exec</goal>
                                </goals>
                                <configuration>
                                    <executable>${java.home}/bin/java</executable>
                                    <classpathScope>test</classpathScope>
                                    <workingDirectory>${project.build.directory}</workingDirectory>
                                    <commandlineArgs>-cp %classpath org.openjdk.jcstress.Main -r ${project.build.directory}/report ${stress.options}</commandlineArgs>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
