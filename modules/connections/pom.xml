<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>datapunk.lake</groupId>
    <artifactId>lake-parent</artifactId>
    <version>0.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lake-connections</artifactId>
  <description>Syncs email, calendars and contacts from their servers.</description>

  <dependencies>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-pg</artifactId>
    </dependency>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-formats</artifactId>
    </dependency>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-objects</artifactId>
    </dependency>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-edge</artifactId>
    </dependency>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-timeline</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.httpcomponents.client5</groupId>
      <artifactId>httpclient5</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.angus</groupId>
      <artifactId>angus-mail</artifactId>
    </dependency>
    <dependency>
      <groupId>datapunk.lake</groupId>
      <artifactId>lake-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
