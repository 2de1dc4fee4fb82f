package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.plans.PlanWriter;
import io.ticketing.app.operations.output.export.DatedName;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/**
 * Saves tests and their plans into a directory, under names that are not yet taken. All methods block.
 *
 * @param recorder writes the cluster's recording to a file, or fails with the reason
 */
public record TestFiles(Path folder, Function<Path, CompletableFuture<Void>> recorder) {
    private static final Texts TEXTS = Texts.forPackageOf(TestFiles.class);
    private static final String PREFIX = "failover-test-";
    private static final String PLAN = ".yaml";
    private static final int MAX_LISTED = 8;

    /** The saved page, and why it has no recording if it has none. */
    public record Saved(Path page, Optional<Problem> noRecording) {}

    /** Saves the page, with a recording if the console is still connected to the test's cluster. */
    public Saved savePage(TestRecord test, boolean isConnected) throws IOException, InterruptedException {
        String name = freeName(test, ".html", ".rec");
        Optional<Problem> noRecording =
                isConnected ? record(folder.resolve(name + ".rec")) : Optional.of(AppProblem.of("test.left"));
        String sentence = noRecording
                .map(why -> TEXTS.text("page.unrecorded", why))
                .orElse(TEXTS.text("page.recording", name + ".rec"));
        return new Saved(write(name + ".html", TestPage.of(test, Optional.of(sentence))), noRecording);
    }

    private Optional<Problem> record(Path file) throws InterruptedException {
        try {
            recorder.apply(file).get();
            return Optional.empty();
        } catch (ExecutionException failed) {
            return Optional.of(Problem.from(Objects.requireNonNullElse(failed.getCause(), failed)));
        }
    }

    public Path savePlan(TestRecord test) throws IOException {
        return write(freeName(test, PLAN) + PLAN, PlanWriter.write(TestPlan.of(test)));
    }

    /** The files of one test have the same name, because it is that of the test's start. */
    private String freeName(TestRecord test, String... endings) throws IOException {
        return DatedName.free(folder, PREFIX, Instant.ofEpochMilli(test.now().wallMillisAt(test.fromNanos())), endings);
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        WholeFile.writeDocument(file, WholeFile.Contents.of(text));
        return file;
    }

    /** Returns the newest plans that were saved here, newest first. A directory that cannot be read has none. */
    public List<Path> plans() {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, PREFIX + "*" + PLAN)) {
            return StreamSupport.stream(files.spliterator(), false)
                    .sorted(Comparator.comparing((Path file) -> file.toString().replace(PLAN, ""))
                            .reversed())
                    .limit(MAX_LISTED)
                    .toList();
        } catch (IOException | DirectoryIteratorException unreadable) {
            return List.of();
        }
    }
}
