<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ticketing</groupId>
    <artifactId>ticketing-parent</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ticketing-test-server</artifactId>
  <name>Ticketing: a server for an application's tests</name>

  <dependencies>
    <dependency>
      <groupId>io.ticketing</groupId>
      <artifactId>ticketing-server</artifactId>
    </dependency>
  </dependencies>
</project>
