<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nodewright</groupId>
    <artifactId>nodewright</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>nodewright-packages</artifactId>
  <name>NodeWright packages</name>
  <description>Scaffolds, lints, runs and builds packages.</description>
  <dependencies>
    <dependency>
      <groupId>io.nodewright</groupId>
      <artifactId>nodewright-library</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Validates config.json, and runs as a process for `package run`. -->
    <dependency>
      <groupId>io.nodewright</groupId>
      <artifactId>nodewright-agent</artifactId>
    </dependency>
    <dependency>
      <groupId>io.nodewright</groupId>
      <artifactId>nodewright-oci</artifactId>
    </dependency>
    <dependency>
      <groupId>io.nodewright</groupId>
      <artifactId>nodewright-isolation</artifactId>
    </dependency>
  </dependencies>
</project>
