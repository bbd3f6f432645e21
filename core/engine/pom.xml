<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nodewright</groupId>
    <artifactId>nodewright</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>nodewright-engine</artifactId>
  <name>NodeWright engine</name>
  <description>Decides what to do from a cluster snapshot. Has no side effects.</description>

  <properties>
    <!-- Nearly every other module waits for these tests, so they get both cores. -->
    <test.forks>2</test.forks>
  </properties>

  <profiles>
    <profile>
      <!-- Mutation testing; see docs/development/testing.md. -->
      <id>mutation</id>
      <properties>
        <excluded.test.groups>slow</excluded.test.groups>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <configuration>
              <targetTests>io.nodewright.engine.*</targetTests>
              <!-- Generated and deprecated code, messages, reports, timers and caches decide no work. -->
              <excludedClasses>~(?!.*NodePlan).*Builder(\$.*)?,*Messages,*Texts,*.DrainWait,*WaitReason,*WaitReporter,*.BlockingJob,*.Evidence,*.PolicyStatuses,*.RequeueAfter,*.GateStep*,*.GateNode,*.ConfigDigest,*.engine.action.*,*.engine.names.*,*.engine.status.*,*.internal.cache.*,*.internal.index.*,*.internal.report.*</excludedClasses>
              <!-- These take seconds each, and test only caching and size. -->
              <excludedTestClasses>*.DecisionCacheTest,*.NodeClassTest,*.LargeStatusTest</excludedTestClasses>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <jvmArgs>-Xmx1g,-XX:+UseSerialGC,-XX:TieredStopAtLevel=1,-Dmutation=true</jvmArgs>
              <threads>2</threads>
              <outputFormats>HTML,CSV</outputFormats>
            </configuration>
            <executions>
              <execution>
                <phase>test-compile</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
