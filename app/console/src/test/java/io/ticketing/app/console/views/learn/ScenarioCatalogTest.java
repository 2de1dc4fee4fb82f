package io.ticketing.app.console.views.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.handout.Handout;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.protocol.MatrixRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenarioCatalogTest {
    private static final String MINE =
            "title: Mine\nrows: [A1]\nactors: [ada]\nsteps:\n- {acquire: k, by: ada, expect: A1 granted ada}\n";

    @TempDir
    Path folder;

    private final ScenarioCatalog catalog =
            new ScenarioCatalog(ScenarioFiles.ofSpecification(), Runnable::run, Runnable::run);
    private final ScenarioCatalog lessons =
            new ScenarioCatalog(ScenarioFiles.lessons().subList(0, 1), Runnable::run, Runnable::run);

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void aFileThatIsOpenedIsChosenAndStaysAmongTheOthers() throws IOException {
        int before = catalog.all().size();
        catalog.open(write("mine.yaml", MINE));

        assertThat(catalog.chosenProperty().get().title()).isEqualTo("Mine");
        assertThat(catalog.all()).hasSize(before + 1);
        catalog.open(write("mine.yaml", MINE.replace("Mine", "Mine, better")));
        assertThat(catalog.chosenProperty().get().title()).isEqualTo("Mine, better");
        assertThat(catalog.all()).hasSize(before + 1);
    }

    @Test
    void aReopenedFileKeepsItsPosition() throws IOException {
        Path mine = write("mine.yaml", MINE);
        catalog.open(mine);
        catalog.open(write("other.yaml", MINE.replace("Mine", "Other")));
        int place = catalog.all().size() - 2;
        catalog.open(mine);

        assertThat(catalog.all().get(place)).isSameAs(catalog.chosenProperty().get());
        assertThat(catalog.chosenProperty().get().title()).isEqualTo("Mine");
    }

    @Test
    void anUnreadableFileIsReportedWithItsLineAndChangesNothingElse() throws IOException {
        Scenario before = catalog.chosenProperty().get();
        catalog.open(write("mine.yaml", MINE.replace("by: ada", "by: eve")));

        assertThat(catalog.problemsProperty().get())
                .first()
                .asString()
                .contains("mine.yaml:5: ", "There is no actor \"eve\"");
        assertThat(catalog.chosenProperty().get()).isSameAs(before);
        catalog.open(folder.resolve("none.yaml"));
        assertThat(catalog.problemsProperty().get()).singleElement().asString().contains("does not exist");
        catalog.open(write("mine.yaml", MINE));
        assertThat(catalog.problemsProperty().get()).isEmpty();
    }

    @Test
    void aMatrixRowCyclesThroughTheScenariosThatShowIt() {
        catalog.chooseFor(MatrixRow.A5);
        String first = catalog.chosenProperty().get().name();
        catalog.chooseFor(MatrixRow.A5);
        String second = catalog.chosenProperty().get().name();
        catalog.chooseFor(MatrixRow.A5);

        assertThat(first).isEqualTo("a5-full-queue");
        assertThat(second).isEqualTo("a5-full-table");
        assertThat(catalog.chosenProperty().get().name()).isEqualTo(first);
    }

    @Test
    void aSavedPageIncludesTheOpenedFilesAndIsThenShown() throws IOException {
        AtomicBoolean opened = new AtomicBoolean();
        lessons.open(write("mine.yaml", MINE));
        Path page = folder.resolve("page.html");
        lessons.savePage(Handout.STUDENTS, page, () -> opened.set(true));

        assertThat(Files.readString(page)).contains("#lesson-1-race", "#lesson-mine");
        assertThat(opened).isTrue();
    }

    @Test
    void aPageThatCannotBeSavedIsReportedAndNotOpened() throws IOException {
        AtomicBoolean opened = new AtomicBoolean();
        lessons.savePage(Handout.TEACHER, write("file", "").resolve("page.html"), () -> opened.set(true));
        assertThat(lessons.problemsProperty().get()).singleElement().asString().contains("page.html");
        assertThat(opened).isFalse();
    }
}
