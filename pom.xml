<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <groupId>io.suanpan</groupId>
    <artifactId>suanpan-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <packaging>pom</packaging>

    <name>Suanpan</name>
    <description>An ultra-low-latency in-memory transaction core for payments.</description>
    <!-- Maven Central requires url and scm. The project has no public address yet: replace both before the first release. -->
    <url>https://suanpan.example</url>
    <licenses>
        <license>
            <name>Apache-2.0</name>
            <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
        </license>
    </licenses>
    <developers>
        <developer>
            <name>The Suanpan maintainers</name>
        </developer>
    </developers>
    <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false">
        <connection>scm:git:https://suanpan.example/suanpan.git</connection>
        <developerConnection>scm:git:ssh://suanpan.example/suanpan.git</developerConnection>
        <url>https://suanpan.example/suanpan</url>
    </scm>

    <modules>
        <module>engine</module>
        <module>access</module>
        <module>history</module>
        <module>journal</module>
        <module>snapshot</module>
        <module>replication</module>
        <module>gateway-adapter</module>
        <module>backoffice</module>
        <module>node</module>
        <module>benchmarks</module>
    </modules>

    <properties>
        <java.release>17</java.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <!-- Time of all files in jars, package and image, so that two builds of one commit are equal. -->
        <project.build.outputTimestamp>2026-12-01T00:00:00Z</project.build.outputTimestamp>
        <house>${maven.multiModuleProjectDirectory}</house>
        <jvm.flags>"@${house}/config/jvm.flags"</jvm.flags>
        <test.heap>-Xms512m -Xmx4g -Xmn96m</test.heap>
        <!-- Modules whose campaigns calculate for long set test.campaign-jit to 4, the optimising compiler. -->
        <test.jit>1</test.jit>
        <test.campaign-jit>1</test.campaign-jit>
        <test.default-forks>1</test.default-forks>
        <test.forks>${test.default-forks}</test.forks>
        <test.groups/>
        <test.excludedGroups>long</test.excludedGroups>
        <test.long>false</test.long>

        <aeron.version>1.51.0</aeron.version>
        <agrona.version>2.6.0</agrona.version>
        <archunit.version>1.5.0</archunit.version>
        <checkstyle.version>12.3.1</checkstyle.version>
        <chronicle-core.version>2026.5</chronicle-core.version>
        <chronicle-queue.version>2026.4</chronicle-queue.version>
        <config.version>1.4.10</config.version>
        <disruptor.version>4.0.0</disruptor.version>
        <!-- The last that runs on JDK 17. -->
        <errorprone.version>2.42.0</errorprone.version>
        <externalsort.version>0.6.2</externalsort.version>
        <fastcsv.version>4.1.0</fastcsv.version>
        <hdrhistogram.version>2.2.2</hdrhistogram.version>
        <j8583.version>2.0.0</j8583.version>
        <jackson.version>2.22.1</jackson.version>
        <jazzer.version>0.30.0</jazzer.version>
        <jcstress.version>0.16</jcstress.version>
        <jmh.version>1.37</jmh.version>
        <jnr-ffi.version>2.2.15</jnr-ffi.version>
        <junit.version>5.14.4</junit.version>
        <lincheck.version>3.7</lincheck.version>
        <lz4.version>1.10.2</lz4.version>
        <logback.version>1.6.6</logback.version>
        <netty.version>4.2.21.Final</netty.version>
        <postgresql.version>42.7.13</postgresql.version>
        <picocli.version>4.7.7</picocli.version>
        <progressbar.version>0.10.2</progressbar.version>
        <prometheus.version>1.10.0</prometheus.version>
        <rocksdb.version>11.8.1</rocksdb.version>
        <sbe.version>1.38.1</sbe.version>
        <slf4j.version>2.0.20</slf4j.version>
        <zero-allocation-hashing.version>2026.0</zero-allocation-hashing.version>
        <zstd.version>1.5.7-6</zstd.version>
    </properties>

    <dependencyManagement>
        <dependencies>
            <!-- ours -->
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-engine</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-engine</artifactId>
                <version>${project.version}</version>
                <type>test-jar</type>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-access</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-history</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-journal</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-journal</artifactId>
                <version>${project.version}</version>
                <type>test-jar</type>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-snapshot</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-replication</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-text</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-http</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-iso8583</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-client</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-tcp</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-backoffice</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-backoffice</artifactId>
                <version>${project.version}</version>
                <type>test-jar</type>
            </dependency>
            <dependency>
                <groupId>io.suanpan</groupId>
                <artifactId>suanpan-node</artifactId>
                <version>${project.version}</version>
            </dependency>

            <!-- the core -->
            <dependency>
                <groupId>org.agrona</groupId>
                <artifactId>agrona</artifactId>
                <version>${agrona.version}</version>
            </dependency>
            <dependency>
                <groupId>com.lmax</groupId>
                <artifactId>disruptor</artifactId>
                <version>${disruptor.version}</version>
            </dependency>

            <!-- the history -->
            <dependency>
                <groupId>org.rocksdb</groupId>
                <artifactId>rocksdbjni</artifactId>
                <version>${rocksdb.version}</version>
            </dependency>

            <!-- the journal -->
            <dependency>
                <groupId>net.openhft</groupId>
                <artifactId>chronicle-queue</artifactId>
                <version>${chronicle-queue.version}</version>
                <exclusions>
                    <!-- It calls home. -->
                    <exclusion>
                        <groupId>net.openhft</groupId>
                        <artifactId>chronicle-analytics</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <!-- Chronicle's own libraries disagree about it. -->
                <groupId>net.openhft</groupId>
                <artifactId>chronicle-core</artifactId>
                <version>${chronicle-core.version}</version>
            </dependency>
            <dependency>
                <groupId>net.openhft</groupId>
                <artifactId>zero-allocation-hashing</artifactId>
                <version>${zero-allocation-hashing.version}</version>
            </dependency>

            <dependency>
                <!-- Chronicle brings it; we call two more system calls through it. -->
                <groupId>com.github.jnr</groupId>
                <artifactId>jnr-ffi</artifactId>
                <version>${jnr-ffi.version}</version>
            </dependency>

            <dependency>
                <groupId>com.github.luben</groupId>
                <artifactId>zstd-jni</artifactId>
                <version>${zstd.version}</version>
            </dependency>
            <dependency>
                <groupId>at.yawk.lz4</groupId>
                <artifactId>lz4-java</artifactId>
                <version>${lz4.version}</version>
            </dependency>

            <!-- replication; never aeron-all, which carries Agrona a second time -->
            <dependency>
                <groupId>io.aeron</groupId>
                <artifactId>aeron-cluster</artifactId>
                <version>${aeron.version}</version>
            </dependency>

            <!-- doors -->
            <dependency>
                <groupId>net.sf.j8583</groupId>
                <artifactId>j8583</artifactId>
                <version>${j8583.version}</version>
            </dependency>
            <dependency>
                <groupId>com.fasterxml.jackson.core</groupId>
                <artifactId>jackson-core</artifactId>
                <version>${jackson.version}</version>
            </dependency>
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-codec-http</artifactId>
                <version>${netty.version}</version>
            </dependency>
            <dependency>
                <!-- Charts of the console. ConsoleFiles names the version too. -->
                <groupId>org.webjars.npm</groupId>
                <artifactId>uplot</artifactId>
                <version>1.6.30</version>
            </dependency>
            <dependency>
                <groupId>org.postgresql</groupId>
                <artifactId>postgresql</artifactId>
                <version>${postgresql.version}</version>
                <exclusions>
                    <exclusion>
                        <groupId>org.checkerframework</groupId>
                        <artifactId>checker-qual</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-transport</artifactId>
                <version>${netty.version}</version>
            </dependency>
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-handler</artifactId>
                <version>${netty.version}</version>
            </dependency>
            <dependency>
                <groupId>io.prometheus</groupId>
                <artifactId>prometheus-metrics-core</artifactId>
                <version>${prometheus.version}</version>
            </dependency>
            <dependency>
                <groupId>io.prometheus</groupId>
                <artifactId>prometheus-metrics-exposition-textformats</artifactId>
                <version>${prometheus.version}</version>
            </dependency>

            <!-- the node -->
            <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli</artifactId>
                <version>${picocli.version}</version>
            </dependency>
            <dependency>
                <groupId>com.typesafe</groupId>
                <artifactId>config</artifactId>
                <version>${config.version}</version>
            </dependency>
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-api</artifactId>
                <version>${slf4j.version}</version>
            </dependency>
            <dependency>
                <groupId>ch.qos.logback</groupId>
                <artifactId>logback-classic</artifactId>
                <version>${logback.version}</version>
            </dependency>
            <dependency>
                <groupId>me.tongfei</groupId>
                <artifactId>progressbar</artifactId>
                <version>${progressbar.version}</version>
            </dependency>

            <!-- the back office -->
            <dependency>
                <groupId>de.siegmar</groupId>
                <artifactId>fastcsv</artifactId>
                <version>${fastcsv.version}</version>
            </dependency>
            <dependency>
                <groupId>com.google.code.externalsortinginjava</groupId>
                <artifactId>externalsortinginjava</artifactId>
                <version>${externalsort.version}</version>
            </dependency>

            <!-- figures -->
            <dependency>
                <groupId>org.hdrhistogram</groupId>
                <artifactId>HdrHistogram</artifactId>
                <version>${hdrhistogram.version}</version>
            </dependency>
            <dependency>
                <groupId>org.openjdk.jmh</groupId>
                <artifactId>jmh-core</artifactId>
                <version>${jmh.version}</version>
            </dependency>

            <!-- tests -->
            <dependency>
                <groupId>org.junit.jupiter</groupId>
                <artifactId>junit-jupiter-api</artifactId>
                <version>${junit.version}</version>
            </dependency>
            <dependency>
                <groupId>org.junit.jupiter</groupId>
                <artifactId>junit-jupiter</artifactId>
                <version>${junit.version}</version>
                <scope>test</scope>
            </dependency>
            <dependency>
                <groupId>com.tngtech.archunit</groupId>
                <artifactId>archunit</artifactId>
                <version>${archunit.version}</version>
                <scope>test</scope>
            </dependency>
            <dependency>
                <groupId>io.netty</groupId>
                <artifactId>netty-pkitesting</artifactId>
                <version>${netty.version}</version>
                <scope>test</scope>
            </dependency>
            <dependency>
                <groupId>org.openjdk.jcstress</groupId>
                <artifactId>jcstress-core</artifactId>
                <version>${jcstress.version}</version>
                <scope>test</scope>
            </dependency>
            <dependency>
                <groupId>org.jetbrains.lincheck</groupId>
                <artifactId>lincheck</artifactId>
                <version>${lincheck.version}</version>
                <scope>test</scope>
            </dependency>
            <dependency>
                <groupId>com.code-intelligence</groupId>
                <artifactId>jazzer</artifactId>
                <version>${jazzer.version}</version>
                <scope>test</scope>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit</artifactId>
        </dependency>
    </dependencies>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>3.14.1</version>
                    <configuration>
                        <release>${java.release}</release>
                        <showWarnings>true</showWarnings>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>3.6.1</version>
                    <configuration>
                        <argLine>${jvm.flags} "@${house}/config/jvm-tests.flags" ${test.heap} -XX:TieredStopAtLevel=${test.jit}</argLine>
                        <trimStackTrace>false</trimStackTrace>
                        <forkCount>${test.forks}</forkCount>
                        <groups>${test.groups}</groups>
                        <excludedGroups>${test.excludedGroups}</excludedGroups>
                        <systemPropertyVariables>
                            <suanpan.long>${test.long}</suanpan.long>
                            <suanpan.test-flags>${house}/config/jvm-tests.flags</suanpan.test-flags>
                        </systemPropertyVariables>
                        <environmentVariables>
                            <SUANPAN_CLUSTER_SLEEPS>${test.long}</SUANPAN_CLUSTER_SLEEPS>
                        </environmentVariables>
                        <properties>
                            <!-- For what hangs. No test is judged by its time. -->
                            <configurationParameters>junit.jupiter.execution.timeout.default = 10 m</configurationParameters>
                        </properties>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>3.5.1</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-deploy-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-dependency-plugin</artifactId>
                    <version>3.11.0</version>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>exec-maven-plugin</artifactId>
                    <version>3.6.4</version>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>build-helper-maven-plugin</artifactId>
                    <version>3.6.2</version>
                </plugin>
                <plugin>
                    <groupId>io.github.git-commit-id</groupId>
                    <artifactId>git-commit-id-maven-plugin</artifactId>
                    <version>9.0.2</version>
                    <configuration>
                        <offline>true</offline>
                        <failOnNoGitDirectory>false</failOnNoGitDirectory>
                        <failOnUnableToExtractRepoInfo>false</failOnUnableToExtractRepoInfo>
                        <includeOnlyProperties>
                            <includeOnlyProperty>git.commit.id.abbrev</includeOnlyProperty>
                            <includeOnlyProperty>git.dirty</includeOnlyProperty>
                        </includeOnlyProperties>
                    </configuration>
                </plugin>
                <plugin>
                    <!-- mvn formatter:format formats all Java files; CI runs formatter:validate. -->
                    <groupId>net.revelc.code.formatter</groupId>
                    <artifactId>formatter-maven-plugin</artifactId>
                    <version>2.29.0</version>
                    <configuration>
                        <configFile>${house}/config/eclipse-formatter.xml</configFile>
                        <compilerSource>${java.release}</compilerSource>
                        <compilerCompliance>${java.release}</compilerCompliance>
                        <compilerTargetPlatform>${java.release}</compilerTargetPlatform>
                        <lineEnding>LF</lineEnding>
                        <removeTrailingWhitespace>true</removeTrailingWhitespace>
                        <skipCssFormatting>true</skipCssFormatting>
                        <skipHtmlFormatting>true</skipHtmlFormatting>
                        <skipJsFormatting>true</skipJsFormatting>
                        <skipJsonFormatting>true</skipJsonFormatting>
                        <skipXmlFormatting>true</skipXmlFormatting>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-checkstyle-plugin</artifactId>
                    <version>3.6.0</version>
                    <dependencies>
                        <dependency>
                            <groupId>com.puppycrawl.tools</groupId>
                            <artifactId>checkstyle</artifactId>
                            <version>${checkstyle.version}</version>
                        </dependency>
                    </dependencies>
                    <configuration>
                        <configLocation>${house}/config/checkstyle.xml</configLocation>
                        <consoleOutput>true</consoleOutput>
                        <includeTestSourceDirectory>false</includeTestSourceDirectory>
                        <includeResources>false</includeResources>
                        <includeTestResources>false</includeTestResources>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-enforcer-plugin</artifactId>
                    <version>3.7.0</version>
                    <dependencies>
                        <dependency>
                            <groupId>org.codehaus.mojo</groupId>
                            <artifactId>extra-enforcer-rules</artifactId>
                            <version>1.10.0</version>
                        </dependency>
                    </dependencies>
                    <configuration>
                        <rules>
                            <requireMavenVersion>
                                <version>[3.8,)</version>
                            </requireMavenVersion>
                            <requireJavaVersion>
                                <version>[17,)</version>
                            </requireJavaVersion>
                            <requirePluginVersions>
                                <!-- Bound by the super POM and by our own reactor only; never run in a build. -->
                                <unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList>
                            </requirePluginVersions>
                            <dependencyConvergence/>
                            <requireUpperBoundDeps/>
                            <bannedDependencies>
                                <searchTransitive>true</searchTransitive>
                                <excludes>
                                    <!-- Carries Agrona unrelocated. -->
                                    <exclude>io.aeron:aeron-all</exclude>
                                    <!-- Calls home. -->
                                    <exclude>net.openhft:chronicle-analytics</exclude>
                                    <!-- AGPL. -->
                                    <exclude>org.jpos</exclude>
                                    <!-- One way to log: slf4j. -->
                                    <exclude>commons-logging</exclude>
                                    <exclude>log4j</exclude>
                                    <exclude>ch.qos.reload4j</exclude>
                                    <exclude>org.apache.logging.log4j</exclude>
                                </excludes>
                            </bannedDependencies>
                            <banDuplicateClasses>
                                <findAllDuplicates>true</findAllDuplicates>
                                <ignoreClasses>
                                    <ignoreClass>module-info</ignoreClass>
                                </ignoreClasses>
                            </banDuplicateClasses>
                        </rules>
                    </configuration>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>license-maven-plugin</artifactId>
                    <version>2.7.0</version>
                    <configuration>
                        <!-- What runs, not what builds or tests. -->
                        <excludedScopes>test,provided,system</excludedScopes>
                        <outputDirectory>${project.build.directory}/third-party</outputDirectory>
                        <failOnMissing>true</failOnMissing>
                        <failOnBlacklist>true</failOnBlacklist>
                        <overrideUrl>file://${house}/config/licences.properties</overrideUrl>
                        <!-- Canonical name | names that poms use for it. -->
                        <licenseMerges>
                            <licenseMerge>Apache-2.0|Apache License v2.0|Apache License, Version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                            <licenseMerge>BSD|BSD 2-Clause License|BSD-2-Clause|BSD-3-Clause|The BSD License</licenseMerge>
                            <licenseMerge>CC0-1.0|Public Domain|Public domain|public domain|Public Domain, per Creative Commons CC0</licenseMerge>
                            <licenseMerge>EPL-2.0|Eclipse Public License v2.0</licenseMerge>
                            <licenseMerge>GPL-2.0-with-classpath-exception|GNU General Public License (GPL), version 2, with the Classpath exception</licenseMerge>
                            <licenseMerge>LGPL|LGPL-2.1-only|LGPL, version 2.1|GNU Lesser General Public License version 3|GNU Lesser General Public License, version 3</licenseMerge>
                            <licenseMerge>MIT|MIT License|The MIT License</licenseMerge>
                        </licenseMerges>
                        <!-- A name that is not here fails the build, AGPL and plain GPL with it. -->
                        <includedLicenses>
                            <includedLicense>Apache-2.0</includedLicense>
                            <includedLicense>BSD</includedLicense>
                            <includedLicense>CC0-1.0</includedLicense>
                            <includedLicense>EPL-2.0</includedLicense>
                            <includedLicense>GPL-2.0-with-classpath-exception</includedLicense>
                            <includedLicense>LGPL</includedLicense>
                            <includedLicense>MIT</includedLicense>
                        </includedLicenses>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>

    <profiles>
        <!-- mvn verify -Pgates -DskipTests: linters, licence and dependency checks. They take as long as the tests, so CI runs them apart. -->
        <profile>
            <id>gates</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <configuration>
                            <compilerArgs>
                                <arg>-Xlint:all</arg>
                                <!-- An annotation that no processor claims is no mistake. -->
                                <arg>-Xlint:-processing</arg>
                                <arg>-Werror</arg>
                                <!-- Form and references of Javadoc; what must have one is Checkstyle's question. -->
                                <arg>-Xdoclint:all,-missing</arg>
                                <arg>-Xdoclint/package:-io.suanpan.engine.sbe</arg>
                                <arg>-XDcompilePolicy=simple</arg>
                                <arg>--should-stop=ifError=FLOW</arg>
                                <!-- Its warnings fail the build too. Off: DoNotCallSuggester asks for an annotation library that nothing else
                                     here needs; EnumOrdinal, because bit sets and tables by ordinal are what fixed layouts are made of (a number
                                     that is kept or sent has a code of its own); ThreadPriorityCheck, because a thread that waits for a ring may well yield. -->
                                <arg>-Xplugin:ErrorProne -Xep:DoNotCallSuggester:OFF -Xep:EnumOrdinal:OFF -Xep:ThreadPriorityCheck:OFF -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-(test-)?sources/.*</arg>
                            </compilerArgs>
                            <annotationProcessorPaths>
                                <path>
                                    <groupId>com.google.errorprone</groupId>
                                    <artifactId>error_prone_core</artifactId>
                                    <version>${errorprone.version}</version>
                                </path>
                            </annotationProcessorPaths>
                        </configuration>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-checkstyle-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>main</id>
                                <phase>process-test-classes</phase>
                                <goals>
                                    <goal>check</goal>
                                </goals>
                                <configuration>
                                    <sourceDirectories>
                                        <sourceDirectory>${project.basedir}/src/main/java</sourceDirectory>
                                    </sourceDirectories>
                                    <propertyExpansion>
                                        file.max=400
                                        method.max=60
                                    </propertyExpansion>
                                </configuration>
                            </execution>
                            <execution>
                                <id>test</id>
                                <phase>process-test-classes</phase>
                                <goals>
                                    <goal>check</goal>
                                </goals>
                                <configuration>
                                    <sourceDirectories>
                                        <sourceDirectory>${project.basedir}/src/test/java</sourceDirectory>
                                    </sourceDirectories>
                                    <propertyExpansion>
                                        file.max=800
                                        method.max=100
                                    </propertyExpansion>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-enforcer-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>class-path</id>
                                <goals>
                                    <goal>enforce</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>license-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>third-party</id>
                                <phase>verify</phase>
                                <goals>
                                    <goal>add-third-party</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <!-- The launcher's build: no tests, and an output directory of its own. -->
        <profile>
            <id>launcher</id>
            <properties>
                <maven.test.skip>true</maven.test.skip>
            </properties>
            <build>
                <directory>${house}/.build/${project.artifactId}</directory>
            </build>
        </profile>
        <!-- mvn verify -Plong: the campaigns. They are the tests tagged "long", which the default suite leaves out, and those tagged "scaled", which
             it runs in a smaller size. -->
        <profile>
            <id>long</id>
            <properties>
                <test.groups>long | scaled</test.groups>
                <test.excludedGroups/>
                <test.long>true</test.long>
                <!-- Campaigns start processes of their own. More than two at a time only slow each other down. -->
                <test.forks>1</test.forks>
                <test.jit>${test.campaign-jit}</test.jit>
            </properties>
        </profile>
        <!-- The package contains the Java runtime of the machine that builds it. -->
        <profile>
            <id>linux-x64</id>
            <activation>
                <os>
                    <name>linux</name>
                    <arch>amd64</arch>
                </os>
            </activation>
            <modules>
                <module>distribution</module>
            </modules>
        </profile>
        <!-- mvn package -Prelease: also jars of sources and Javadoc. The module distribution adds the SBOM and the image. -->
        <profile>
            <id>release</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-source-plugin</artifactId>
                        <version>3.4.0</version>
                        <configuration>
                            <!-- The note of config/generate depends on the directory of the build. -->
                            <excludes>version</excludes>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>jar-no-fork</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-javadoc-plugin</artifactId>
                        <version>3.12.0</version>
                        <configuration>
                            <!-- The profile gates checks the comments. -->
                            <doclint>none</doclint>
                            <quiet>true</quiet>
                            <notimestamp>true</notimestamp>
                            <detectOfflineLinks>false</detectOfflineLinks>
                            <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
                        </configuration>
                        <executions>
                            <execution>
                                <goals>
                                    <goal>jar</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <id>jdk-24-flags</id>
            <activation>
                <jdk>[24,)</jdk>
            </activation>
            <properties>
                <jvm.flags>"@${house}/config/jvm.flags" "@${house}/config/jvm-24.flags"</jvm.flags>
            </properties>
        </profile>
    </profiles>
</project>
