<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nodewright</groupId>
    <artifactId>nodewright</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>nodewright-simulation</artifactId>
  <name>NodeWright simulation</name>
  <description>A virtual cluster in virtual time: faults from a seed, invariants checked after every step.</description>

  <dependencies>
    <dependency>
      <groupId>io.nodewright</groupId>
      <artifactId>nodewright-controller</artifactId>
    </dependency>
    <dependency>
      <groupId>io.nodewright</groupId>
      <artifactId>nodewright-agent</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-coordination</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The conformance suite, which the system tests repeat against a real control plane. -->
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- These tests compute for long enough to repay C2. -->
      <id>slow</id>
      <activation>
        <property>
          <name>groups</name>
          <value>slow</value>
        </property>
      </activation>
      <properties>
        <test.jit.level>4</test.jit.level>
      </properties>
    </profile>
  </profiles>
</project>
