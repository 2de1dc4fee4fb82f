package io.ticketing.app.learn.lessons;

import io.ticketing.app.operations.platform.words.Texts;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates the names of the keys and resources in the bundled examples. They are replaced before a file is read, so
 * that the picture, the code and the bytes all show the same name.
 */
public final class ExampleNames {
    private static final Texts TEXTS = Texts.forPackageOf(ExampleNames.class);
    private static final Pattern WORD = Pattern.compile("[a-z]+");

    /** Matches a step, an expectation or the declaration of a resource, but no sentence. */
    private static final Pattern LINE_WITH_NAMES =
            Pattern.compile("[ -]*((acquire|release|check|read|write|expect): |\\w+: \\{).*");

    private ExampleNames() {}

    /** Returns a name such as "printer" in the current language, or unchanged if it has no translation. */
    public static String of(String english) {
        return TEXTS.ofStored("name.", english);
    }

    /** Returns a scenario's or puzzle's YAML with the names in the current language. */
    public static String inYaml(String yaml) {
        return yaml.lines().map(ExampleNames::inLine).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String inLine(String line) {
        return LINE_WITH_NAMES.matcher(line).matches() ? WORD.matcher(line).replaceAll(word -> of(word.group())) : line;
    }
}
