package io.ticketing.app.console.views.learn;

import io.ticketing.app.learn.handout.Handout;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.read.ScenarioReader;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import io.ticketing.protocol.MatrixRow;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Holds the scenarios to choose from: the bundled ones and the files that the user has opened. A file that cannot be
 * read only updates the list of problems. Use this class only on the JavaFX thread.
 */
final class ScenarioCatalog {
    private final ObservableList<Scenario> all;
    private final ObjectProperty<Scenario> chosen;
    private final ReadOnlyObjectWrapper<List<YamlProblem>> problems = new ReadOnlyObjectWrapper<>(List.of());
    private final Executor worker;
    private final Executor fx;

    /**
     * Creates a catalog of at least one scenario, and chooses the first.
     *
     * @param worker reads and writes files
     * @param fx runs tasks on the JavaFX thread
     */
    ScenarioCatalog(List<Scenario> scenarios, Executor worker, Executor fx) {
        this.all = FXCollections.observableArrayList(scenarios);
        this.chosen = new SimpleObjectProperty<>(scenarios.getFirst());
        this.worker = worker;
        this.fx = fx;
    }

    ObservableList<Scenario> all() {
        return all;
    }

    ObjectProperty<Scenario> chosenProperty() {
        return chosen;
    }

    /** Returns the problems with the file that was last opened or saved. */
    ReadOnlyObjectProperty<List<YamlProblem>> problemsProperty() {
        return problems.getReadOnlyProperty();
    }

    /** Reads a file and chooses its scenario. A file that was opened before is read again. */
    void open(Path file) {
        worker.execute(() -> {
            ReadOutcome outcome = ScenarioReader.read(file);
            fx.execute(() -> take(outcome));
        });
    }

    private void take(ReadOutcome outcome) {
        switch (outcome) {
            case ReadOutcome.Unreadable(List<YamlProblem> found) -> problems.set(found);
            case ReadOutcome.Valid(Scenario scenario) -> {
                problems.set(List.of());
                put(scenario);
                chosen.set(scenario);
            }
        }
    }

    /**
     * Adds a scenario, or replaces the scenario from the same file in place. Removing the old one first would make the
     * drop-down list select another scenario.
     */
    private void put(Scenario scenario) {
        List<String> sources = all.stream().map(Scenario::source).toList();
        int before = sources.indexOf(scenario.source());
        if (before < 0) {
            all.add(scenario);
        } else {
            all.set(before, scenario);
        }
    }

    /** Returns the scenario after the chosen one. */
    Optional<Scenario> next() {
        return all.stream().skip(all.indexOf(chosen.get()) + 1L).findFirst();
    }

    /** Saves all scenarios as an HTML page. On success, {@code saved} runs on the JavaFX thread. */
    void savePage(Handout handout, Path file, Runnable saved) {
        List<Scenario> scenarios = List.copyOf(all);
        problems.set(List.of());
        worker.execute(() -> {
            List<Scenario> translated =
                    scenarios.stream().map(ScenarioFiles::inCurrentLanguage).toList();
            List<YamlProblem> found = handout.save(translated, new LessonCaptions(), file);
            fx.execute(found.isEmpty() ? saved : () -> problems.set(found));
        });
    }

    /** Chooses the next scenario that covers the given row of the specification. */
    void chooseFor(MatrixRow row) {
        int now = all.indexOf(chosen.get());
        for (int i = 1; i <= all.size(); i++) {
            Scenario next = all.get((now + i) % all.size());
            if (next.rows().contains(row)) {
                chosen.set(next);
                return;
            }
        }
    }
}
