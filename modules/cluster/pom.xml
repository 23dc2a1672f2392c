<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>datapunk.lake</groupId>
    <artifactId>lake-parent</artifactId>
    <version>0.3.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lake-cluster</artifactId>
  <description>Configures, observes and manages a highly available cluster.</description>

  <dependencies>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-recovery</artifactId>
    </dependency>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-edge</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
