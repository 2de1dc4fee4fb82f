package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.DrillEnd;
import io.ticketing.app.drill.DrillListener;
import io.ticketing.app.drill.DrillMoment;
import io.ticketing.app.drill.DrillOrder;
import io.ticketing.app.drill.DrillResult;
import io.ticketing.app.drill.Drills;
import io.ticketing.app.drill.ReportHtml;
import io.ticketing.app.drill.ReportJson;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.words.AppProblem;
import io.ticketing.app.words.Texts;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The drill that is typed, the one that runs, and the one that ran last. On the JavaFX thread. */
public final class DrillViewModel {
    private final Texts texts = Texts.beside(DrillViewModel.class);
    private final Drills drills;
    private final Optional<IdentityFingerprint> identity;
    private final Executor worker;
    private final Executor fx;
    private final ReadOnlyObjectWrapper<DrillShown> shown = new ReadOnlyObjectWrapper<>(DrillShown.NOTHING);
    private final ReadOnlyObjectWrapper<DrillTarget> connected = new ReadOnlyObjectWrapper<>(new DrillTarget.Nothing());
    private DrillForm form = DrillForm.FIRST;

    /**
     * Before any drill.
     *
     * @param identity of the cluster that clients belong to, if they were told one
     * @param worker writes reports
     * @param fx brings what others say to the JavaFX thread
     */
    public DrillViewModel(Drills drills, Optional<IdentityFingerprint> identity, Executor worker, Executor fx) {
        this.drills = drills;
        this.identity = identity;
        this.worker = worker;
        this.fx = fx;
    }

    ReadOnlyObjectProperty<DrillShown> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    DrillShown shown() {
        return shown.get();
    }

    ReadOnlyObjectProperty<DrillTarget> connectedProperty() {
        return connected.getReadOnlyProperty();
    }

    void type(DrillForm next) {
        form = next;
    }

    /** The name of the string that says why it cannot start, or empty. */
    Optional<String> problem() {
        return form.problem(connected.get());
    }

    /** Takes what happened since the last frame. */
    public void accept(Frame frame) {
        DrillTarget now = DrillTarget.of(frame.state(), identity);
        if (!now.getClass().equals(connected.get().getClass()) || now instanceof DrillTarget.Cluster) {
            connected.set(now);
        }
    }

    /** Starts what is typed, if it can be and none runs. */
    void start() {
        if (!shown().isRunning()) {
            form.order(connected.get()).ifPresent(this::start);
        }
    }

    private void start(DrillOrder order) {
        shown.set(DrillShown.begun(order));
        drills.start(order, new ProgressListener());
    }

    /** What the drill waits for is done, or may be done. */
    void sign() {
        change(now -> now.asking(OptionalInt.empty()));
        drills.sign();
    }

    /** Ends the drill that runs. */
    void stop() {
        if (shown().stage() == DrillShown.Stage.RUNNING) {
            change(now -> now.at(DrillShown.Stage.STOPPING, Optional.empty()));
            drills.stop();
        }
    }

    private void change(UnaryOperator<DrillShown> next) {
        shown.set(next.apply(shown.get()));
    }

    /** Writes the last result to this file, as JSON if its name ends so, or as a page. */
    void save(Path file, Instant now) {
        shown().result()
                .ifPresent(result -> worker.execute(() -> {
                    String note = written(file, result, now);
                    fx.execute(() -> change(then -> then.noting(note)));
                }));
    }

    private String written(Path file, DrillResult result, Instant now) {
        List<DrillResult> results = List.of(result);
        boolean isJson = file.toString().endsWith(".json");
        try {
            WholeFile.writeDocument(
                    file, WholeFile.Contents.of(isJson ? ReportJson.of(results) : ReportHtml.of(results, now)));
            return texts.text("saved", file);
        } catch (IOException failed) {
            return texts.text("saved.not", file, AppProblem.ofWriting(failed));
        }
    }

    /** Brings what a drill says to the JavaFX thread. */
    private final class ProgressListener implements DrillListener {
        @Override
        public void at(DrillMoment moment) {
            fx.execute(() -> change(now -> now.isRunning() ? now.with(moment) : now));
        }

        @Override
        public void asks(int leaderSlot) {
            fx.execute(() -> change(now -> now.asking(OptionalInt.of(leaderSlot))));
        }

        @Override
        public void ended(DrillEnd end) {
            fx.execute(() -> change(now -> switch (end) {
                case DrillEnd.Done(DrillResult result) -> now.done(result);
                case DrillEnd.Stopped _ -> now.at(DrillShown.Stage.STOPPED, Optional.empty());
                case DrillEnd.Failed(Problem problem) -> now.at(DrillShown.Stage.FAILED, Optional.of(problem));
            }));
        }
    }
}
