package io.ticketing.app.cli.learn;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.console.views.learn.LessonCaptions;
import io.ticketing.app.learn.handout.Handout;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.puzzles.PuzzleFiles;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing scenario page}. */
@CommandLine.Command(
        name = "page",
        description = "Save lessons as one HTML file, which students step through in a browser.",
        footer = {
            "  ticketing scenario page --output lessons.html",
            "  ticketing scenario page --output teacher.html --teacher --language de",
            "  ticketing scenario page --output course.html --all-lessons my/scenario.yaml"
        })
final class ScenarioPageCommand extends BaseCommand {
    private static final List<String> LANGUAGES = List.of("en", "de");

    @Option(
            names = "--output",
            required = true,
            paramLabel = "FILE",
            description = "The HTML file to write or replace.")
    private Path output = Path.of("");

    @Option(
            names = "--teacher",
            description = "Save the printable page for teachers instead, with a lecture plan and all answers.")
    private boolean isForTeacher;

    @Option(names = "--language", paramLabel = "LANGUAGE", description = "The page's language: en or de (default: en).")
    private String language = "en";

    @Option(names = "--all-lessons", description = "Put all bundled lessons before the files that you name.")
    private boolean includesAllLessons;

    @Parameters(
            paramLabel = "FILE",
            description = "A scenario file, or the name of a bundled scenario (default: all bundled lessons).")
    private List<String> files = new ArrayList<>();

    @Override
    protected ExitCode run() {
        if (!LANGUAGES.contains(language)) {
            throw usageError("There is no page in the language \"" + language + "\". Use --language en or de.");
        }
        if (output.toString().matches("(?i).*\\.ya?ml")) {
            throw usageError("--output names the scenario file " + output + ". Name the HTML file to write instead.");
        }
        if (files.stream().anyMatch(PuzzleFiles.names()::contains)) {
            throw usageError("A page cannot contain puzzles. Name only lessons and scenarios.");
        }
        List<Scenario> lessons = new ArrayList<>(
                includesAllLessons || files.isEmpty() ? inPageLanguage(ScenarioFiles::lessons) : List.of());
        List<YamlProblem> unreadable = new ArrayList<>();
        for (String file : files) {
            switch (inPageLanguage(() -> ScenarioArgument.read(file))) {
                case ReadOutcome.Valid(Scenario scenario) -> lessons.add(scenario);
                case ReadOutcome.Unreadable(List<YamlProblem> problems) -> unreadable.addAll(problems);
            }
        }
        List<YamlProblem> problems = unreadable.isEmpty() ? inPageLanguage(() -> save(lessons)) : unreadable;
        if (!problems.isEmpty()) {
            problems.forEach(problem -> errors().line("ticketing: " + problem));
            return fail(ExitCode.USAGE, "The page was not saved.");
        }
        textOut().line("Saved " + Formats.counted(lessons.size(), "lesson") + " in " + output + ".");
        return ExitCode.OK;
    }

    private List<YamlProblem> save(List<Scenario> lessons) {
        return (isForTeacher ? Handout.TEACHER : Handout.STUDENTS).save(lessons, new LessonCaptions(), output);
    }

    /** The page follows the default locale, but the command's own messages must stay English. */
    private <T> T inPageLanguage(Supplier<T> work) {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.of(language));
        try {
            return work.get();
        } finally {
            Locale.setDefault(before);
        }
    }
}
