package io.ticketing.app.ui.learn;

import io.ticketing.app.scenario.ScenarioFiles;
import io.ticketing.app.words.Texts;
import java.util.Map;

/** What the scenarios tell, in the language of the screen where somebody has put it into that. */
final class ScenarioTexts {
    private static final Map<String, String> GERMAN = ScenarioFiles.german();

    private ScenarioTexts() {}

    static String said(String written) {
        return Texts.isGerman() ? GERMAN.getOrDefault(written, written) : written;
    }
}
