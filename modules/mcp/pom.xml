<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>datapunk.lake</groupId>
    <artifactId>lake-parent</artifactId>
    <version>0.3.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lake-mcp</artifactId>
  <description>The tools for language models: the MCP server, and questions to a model.</description>

  <dependencies>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-bus</artifactId>
    </dependency>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-edge</artifactId>
    </dependency>
    <dependency>
      <groupId>io.modelcontextprotocol.sdk</groupId>
      <artifactId>mcp-core</artifactId>
      <version>${mcp.version}</version>
    </dependency>
    <dependency>
      <groupId>io.modelcontextprotocol.sdk</groupId>
      <artifactId>mcp-json-jackson2</artifactId>
      <version>${mcp.version}</version>
      <exclusions>
        <exclusion>
          <!-- Only for schemas written in YAML. -->
          <groupId>com.fasterxml.jackson.dataformat</groupId>
          <artifactId>jackson-dataformat-yaml</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- The SDK logs through SLF4J. -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
    </dependency>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
