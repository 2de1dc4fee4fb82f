package io.ticketing.app.ui.learn;

import io.ticketing.app.scenario.ReadOutcome;
import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.ScenarioProblem;
import io.ticketing.app.scenario.ScenarioReader;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.MatrixRow;
import java.io.IOException;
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
 * The scenarios to choose from: those that come with the program, and files that somebody opened. A file that cannot be
 * read changes nothing but what is said of it. On the JavaFX thread.
 */
final class ScenarioCatalog {
    private final ObservableList<Scenario> all;
    private final ObjectProperty<Scenario> chosen;
    private final ReadOnlyObjectWrapper<List<ScenarioProblem>> problems = new ReadOnlyObjectWrapper<>(List.of());
    private final Executor worker;
    private final Executor fx;

    /**
     * With these, at least one, of which the first is chosen.
     *
     * @param worker reads and writes files
     * @param fx brings what was read back to the JavaFX thread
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

    /** What is wrong with the file that was opened or saved last. */
    ReadOnlyObjectProperty<List<ScenarioProblem>> problemsProperty() {
        return problems.getReadOnlyProperty();
    }

    /** Reads this file and chooses what it tells; one that was opened before is read anew. */
    void open(Path file) {
        worker.execute(() -> {
            ReadOutcome outcome = ScenarioReader.read(file);
            fx.execute(() -> take(outcome));
        });
    }

    private void take(ReadOutcome outcome) {
        switch (outcome) {
            case ReadOutcome.Unreadable(List<ScenarioProblem> found) -> problems.set(found);
            case ReadOutcome.Valid(Scenario scenario) -> {
                problems.set(List.of());
                put(scenario);
                chosen.set(scenario);
            }
        }
    }

    /** In the place of the one that was read from that file before: a list would take a removed row for another choice. */
    private void put(Scenario scenario) {
        List<String> sources = all.stream().map(Scenario::source).toList();
        int before = sources.indexOf(scenario.source());
        if (before < 0) {
            all.add(scenario);
        } else {
            all.set(before, scenario);
        }
    }

    /** The one after the chosen one. */
    Optional<Scenario> next() {
        return all.stream().skip(all.indexOf(chosen.get()) + 1L).findFirst();
    }

    /** Writes the teacher's page of all of them; {@code saved} runs on the JavaFX thread if that went well. */
    void savePage(Path file, Runnable saved) {
        List<Scenario> scenarios = List.copyOf(all);
        problems.set(List.of());
        worker.execute(() -> {
            try {
                WholeFile.writeDocument(file, WholeFile.Contents.of(new TeacherPage().of(scenarios)));
                fx.execute(saved);
            } catch (IOException failed) {
                fx.execute(() -> problems.set(List.of(new ScenarioProblem(file.toString(), Problem.from(failed)))));
            }
        });
    }

    /** Chooses the next one that shows this row. */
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
