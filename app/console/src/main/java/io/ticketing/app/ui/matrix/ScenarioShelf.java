package io.ticketing.app.ui.matrix;

import io.ticketing.app.scenario.ReadOutcome;
import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.ScenarioProblem;
import io.ticketing.app.scenario.ScenarioReader;
import io.ticketing.protocol.MatrixRow;
import java.nio.file.Path;
import java.util.List;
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
public final class ScenarioShelf {
    private final ObservableList<Scenario> all;
    private final ObjectProperty<Scenario> chosen;
    private final ReadOnlyObjectWrapper<List<ScenarioProblem>> problems = new ReadOnlyObjectWrapper<>(List.of());
    private final Executor worker;
    private final Executor fx;

    /**
     * With these, at least one, of which the first is chosen.
     *
     * @param worker reads files
     * @param fx brings what was read back to the JavaFX thread
     */
    public ScenarioShelf(List<Scenario> scenarios, Executor worker, Executor fx) {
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

    /** What is wrong with the file that was opened last. */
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
            case ReadOutcome.Readable(Scenario scenario) -> {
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
