<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nodewright</groupId>
    <artifactId>nodewright</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>nodewright-oci</artifactId>
  <name>NodeWright OCI</name>
  <description>Builds, reads and pushes OCI images without a container engine.</description>
  <dependencies>
    <dependency>
      <groupId>io.nodewright</groupId>
      <artifactId>nodewright-proxy</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Test fixtures, such as a local registry. -->
    <dependency>
      <groupId>io.nodewright</groupId>
      <artifactId>nodewright-sandbox</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
