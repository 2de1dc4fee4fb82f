package io.ticketing.app.learn.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.read.ScenarioReader;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExampleNamesTest {
    private final Locale before = Locale.getDefault();

    @BeforeEach
    void chooseTheLanguage() {
        Locale.setDefault(Locale.GERMANY);
    }

    @AfterEach
    void restoreTheLanguage() {
        Locale.setDefault(before);
    }

    @Test
    void everyScenarioMeetsItsExpectationsWithGermanNames() {
        assertThat(ScenarioFiles.all())
                .hasSameSizeAs(ScenarioFiles.names())
                .flatMap(ScenarioRun::reportsOf)
                .allSatisfy(report -> assertThat(report.mismatch()).isEmpty());
    }

    @Test
    void noKeyOrResourceKeepsItsEnglishName() {
        List<String> german = names();
        Locale.setDefault(Locale.US);

        assertThat(german).contains("kontostand", "konto:A").doesNotContainAnyElementsOf(names());
    }

    private static List<String> names() {
        List<String> names = new ArrayList<>();
        for (Scenario scenario : ScenarioFiles.all()) {
            scenario.cast().keys().forEach(key -> names.add(key.text()));
            scenario.cast().resources().forEach(resource -> names.add(resource.name()));
        }
        return names;
    }

    @Test
    void aUsersScenarioKeepsItsNames() {
        String yaml = "title: t\nactors: [ada]\nsteps:\n  - write: balance\n    by: ada\n";
        Scenario own = ((ReadOutcome.Valid) ScenarioReader.read("/home/ada/lesson-1-race.yaml", yaml)).scenario();

        assertThat(ScenarioFiles.inCurrentLanguage(own)
                        .cast()
                        .resources()
                        .getFirst()
                        .name())
                .isEqualTo("balance");
    }
}
