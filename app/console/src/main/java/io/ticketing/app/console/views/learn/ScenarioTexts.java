package io.ticketing.app.console.views.learn;

import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Map;

/** Translates the texts of scenarios into the console's language, where a translation exists. */
final class ScenarioTexts {
    private static final Map<String, String> GERMAN = ScenarioFiles.german();

    private ScenarioTexts() {}

    static String translate(String written) {
        return Texts.isGerman() ? GERMAN.getOrDefault(written, written) : written;
    }
}
