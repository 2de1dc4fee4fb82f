package io.ticketing.app.cli.drills;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name the report files of a drill, as a picocli mixin. */
final class ReportFilesOption {
    @Option(names = "--report", paramLabel = "FILE", description = "Write an HTML report to this file.")
    private @Nullable Path htmlFile;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the results to this file as JSON.")
    private @Nullable Path jsonFile;

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Write the results to this file as JUnit XML, for a CI pipeline.")
    private @Nullable Path junitFile;

    /** Renders and writes the reports that the user asked for. */
    void write(Supplier<String> html, Supplier<String> json, Supplier<String> junit) throws IOException {
        write(htmlFile, html);
        write(jsonFile, json);
        write(junitFile, junit);
    }

    private static void write(@Nullable Path file, Supplier<String> report) throws IOException {
        if (file != null) {
            WholeFile.writeDocument(file, WholeFile.Contents.of(report.get()));
        }
    }
}
