package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.recording.RecordingControl;
import io.ticketing.app.operations.recording.RecordingStatus;
import io.ticketing.app.operations.recording.replay.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Holds the status of the running recording and of the recording that is being opened. Use this class only on the
 * JavaFX thread.
 */
public final class RecordingsViewModel {
    private static final long BYTES_PER_MEBIBYTE = 1024L * 1024;

    private final RecordingControl control;
    private final LongSupplier nanoTime;
    private final Consumer<Replay> show;
    private final Executor worker;
    private final Executor fx;
    private final ReadOnlyObjectWrapper<RecordingStatus> status;
    private final ReadOnlyObjectWrapper<OpeningStatus> opening =
            new ReadOnlyObjectWrapper<>(new OpeningStatus.Nothing());
    private final ReadOnlyBooleanWrapper connected = new ReadOnlyBooleanWrapper();

    /**
     * Creates the model.
     *
     * @param nanoTime the clock for playing recordings
     * @param show is called on the JavaFX thread with each opened recording, and must close it when it is done
     * @param worker reads files
     * @param fx runs tasks on the JavaFX thread
     */
    public RecordingsViewModel(
            RecordingControl control, LongSupplier nanoTime, Consumer<Replay> show, Executor worker, Executor fx) {
        this.control = control;
        this.nanoTime = nanoTime;
        this.show = show;
        this.worker = worker;
        this.fx = fx;
        this.status = new ReadOnlyObjectWrapper<>(control.status());
    }

    ReadOnlyObjectProperty<RecordingStatus> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /** Returns the status of opening a file. */
    public ReadOnlyObjectProperty<OpeningStatus> openingProperty() {
        return opening.getReadOnlyProperty();
    }

    /** Returns whether a server is selected, so that there is something to record. */
    ReadOnlyBooleanProperty connectedProperty() {
        return connected.getReadOnlyProperty();
    }

    /** Updates whether a server is selected. */
    public void accept(Frame frame) {
        connected.set(frame.state().target().isPresent());
    }

    /** Polls the status of the recording. */
    public void tick() {
        status.set(control.status());
    }

    boolean isRecording() {
        return status.get() instanceof RecordingStatus.Running;
    }

    void start(Path file, int limitMebibytes) {
        control.start(file, limitMebibytes * BYTES_PER_MEBIBYTE);
    }

    void stop() {
        control.stop();
    }

    /** Opens and shows a recording. If it cannot be read, {@link #openingProperty} gives the reason. */
    public void open(Path file) {
        opening.set(new OpeningStatus.Reading(file));
        worker.execute(() -> {
            try {
                Replay replay = Replay.open(file, nanoTime);
                fx.execute(() -> shown(replay));
            } catch (IOException unreadable) {
                fx.execute(() -> opening.set(OpeningStatus.failed(file, unreadable)));
            }
        });
    }

    private void shown(Replay replay) {
        opening.set(new OpeningStatus.Shown(replay.metadata().file()));
        show.accept(replay);
    }
}
