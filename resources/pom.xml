<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ticketing</groupId>
    <artifactId>ticketing-parent</artifactId>
    <version>0.7.0</version>
  </parent>

  <artifactId>ticketing-resources</artifactId>
  <name>Ticketing: shared resources</name>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}</directory>
        <includes>
          <include>theme/**</include>
          <include>fonts/*.woff</include>
          <include>icons/**</include>
          <include>scenarios/**</include>
          <include>puzzles/**</include>
          <include>launcher/jvm-options</include>
        </includes>
        <targetPath>io/ticketing/resources</targetPath>
      </resource>
      <!-- The packages copy the licence texts that they find in META-INF into their list of third-party works. -->
      <resource>
        <directory>${project.basedir}/fonts</directory>
        <includes>
          <include>LICENSE-fonts.txt</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
  </build>
</project>
