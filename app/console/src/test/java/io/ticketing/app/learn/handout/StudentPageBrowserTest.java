package io.ticketing.app.learn.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.HeadlessBrowser;
import io.ticketing.app.console.views.learn.LessonCaptions;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.learn.stage.Narrator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Uses the students' page in a real browser. */
@Tag("pictures")
class StudentPageBrowserTest {
    private static final String CONTENT = ".prompt, .answer, .stage";

    private final Locale localeBefore = Locale.getDefault();
    private final Captions captions = new LessonCaptions();
    private final List<Scenario> lessons = ScenarioFiles.lessons();
    private final PlayedLesson first = PlayedLesson.of(lessons.getFirst());

    @AutoClose
    private HeadlessBrowser browser;

    @TempDir
    private Path folder;

    @BeforeEach
    void startBrowser() {
        browser = new HeadlessBrowser();
    }

    @AfterEach
    void restoreLocale() {
        Locale.setDefault(localeBefore);
    }

    @ParameterizedTest
    @CsvSource({"en, 1280, 720, false", "de, 360, 740, true"})
    void everyAnswerAndItsPictureAppearOnlyWhenAskedFor(String language, int width, int height, boolean isPhone) {
        Locale.setDefault(Locale.of(language));
        browser.emulateScreen(width, height, isPhone);
        open("");
        Runnable forward = isPhone ? () -> browser.click("#next") : () -> browser.press(Keys.ARROW_RIGHT);

        for (Scenario lesson : lessons) {
            stepThrough(PlayedLesson.of(lesson), forward);
            assertThat(browser.visible(isPhone ? ".narrow" : ".wide")).hasSize(1);
            assertThat(browser.pageWidth()).isLessThanOrEqualTo(width);
        }
        forward.run();

        assertThat(browser.visible("nav a")).hasSameSizeAs(lessons);
        assertThat(browser.errors()).isEmpty();
    }

    private void stepThrough(PlayedLesson lesson, Runnable forward) {
        forward.run();
        assertThat(browser.visible("h2")).containsExactly(captions.title(lesson.scenario()));
        for (int step = 1; step <= lesson.reports().size(); step++) {
            forward.run();
            assertThat(browser.visible(CONTENT)).isEqualTo(asked(lesson, step));
            forward.run();
            assertThat(browser.visible(CONTENT)).isEqualTo(answered(lesson, step));
        }
        forward.run();
        assertThat(browser.visible(".prompt")).containsExactly(captions.summary(lesson.scenario()));
    }

    @Test
    void linksReloadingAndTheBrowsersHistoryKeepThePlace() {
        open("#no-such-lesson/7");
        browser.click("nav a");
        awaitVisible("h2", List.of(captions.title(first.scenario())));
        browser.press(Keys.SPACE);
        browser.click("summary");
        awaitVisible("#next", List.of("Next question"));
        browser.press(Keys.PAGE_DOWN);

        browser.reload();
        awaitVisible(CONTENT, asked(first, 2));
        browser.press(Keys.ARROW_LEFT);
        awaitVisible(CONTENT, answered(first, 1));
        browser.click("#back");
        awaitVisible(CONTENT, asked(first, 1));
        browser.goBack();
        awaitVisible("h1", List.of("Distributed locks, step by step"));
    }

    @Test
    void swipingSidewaysStepsButScrollingDoesNot() {
        browser.emulateScreen(390, 844, true);
        open("#lesson-1-race/2");

        browser.swipe(-120, 0);
        awaitVisible(CONTENT, answered(first, 2));
        browser.swipe(-70, -200);
        browser.swipe(120, 0);
        awaitVisible(CONTENT, asked(first, 2));
    }

    @Test
    void withoutScriptsAnAnswerStillOpensOnRequest() {
        browser.disableScripts();
        open("");
        assertThat(browser.visible("h2")).hasSameSizeAs(lessons);
        assertThat(browser.visible(".answer, details .stage, .recap .prompt, button"))
                .isEmpty();

        browser.click("summary");

        assertThat(browser.visible(".answer"))
                .containsExactly(captions.answer(first.reports().getFirst()));
    }

    /** Also takes the manual's pictures of the page. */
    @Test
    void theDrawingsFollowTheColourSchemeOfTheDevice() throws IOException {
        browser.emulateScreen(1280, 760, false);
        browser.preferColourScheme("light");
        open("#lesson-1-race/4");
        assertThat(browser.style("svg rect", "fill")).isEqualTo("rgb(255, 255, 255)");
        browser.screenshot("students-page");

        browser.emulateScreen(390, 760, true);
        browser.preferColourScheme("dark");
        browser.click("#next");
        assertThat(browser.style("svg rect", "fill")).isEqualTo("rgb(15, 20, 26)");
        browser.screenshot("students-page-phone");
    }

    private void open(String fragment) {
        Path page = folder.resolve("lessons.html");
        assertThat(Handout.STUDENTS.save(lessons, captions, page)).isEmpty();
        browser.open(page, fragment);
    }

    private void awaitVisible(String selector, List<String> expected) {
        await().untilAsserted(() -> assertThat(browser.visible(selector)).isEqualTo(expected));
    }

    private List<String> asked(PlayedLesson lesson, int step) {
        StepReport report = lesson.reports().get(step - 1);
        return List.of(
                captions.question(report.step()),
                Narrator.scene(lesson.after(step - 1).scene()));
    }

    private List<String> answered(PlayedLesson lesson, int step) {
        StepReport report = lesson.reports().get(step - 1);
        return List.of(
                captions.question(report.step()),
                captions.answer(report),
                Narrator.scene(lesson.after(step).scene()));
    }
}
