package io.ticketing.netty41;

import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The two versions of Netty that the library supports. */
enum NettyVersion {
    V4_1("4.1"),
    V4_2("4.2");

    final String label;

    NettyVersion(String label) {
        this.label = label;
    }

    /** Returns the class path of this test run, with only this version of Netty on it. */
    List<Path> classPath() throws IOException {
        List<Path> own = ChildJvm.testClassPath();
        if (this == V4_2) {
            return own;
        }
        try (Stream<Path> older = Files.list(Path.of(System.getProperty("netty41.folder")))) {
            Stream<Path> rest =
                    own.stream().filter(entry -> !entry.getFileName().toString().startsWith("netty-"));
            return Stream.concat(older, rest).toList();
        }
    }
}
