package io.ticketing.app.console.views.overview.alarms;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.analysis.alarms.AlarmSource;
import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.alarms.ThresholdParser;
import io.ticketing.app.operations.analysis.alarms.ThresholdParser.Reading;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.AlarmSettings;
import io.ticketing.app.operations.settings.SettingsStore;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Holds the alarm thresholds that apply to the displayed server, and the text of a new threshold while the user types
 * it. The thresholds are saved in the settings. Use this class only on the JavaFX thread.
 */
public final class ThresholdsForm {
    /** The maximum number of thresholds, which is more than a person can keep track of. */
    static final int MAX = 30;

    private final AlarmSource source;
    private final SettingsStore settings;
    private final ObservableList<String> thresholdTexts = FXCollections.observableArrayList();
    private final StringProperty typed = new SimpleStringProperty("");
    private final ObjectProperty<Scope> scope = new SimpleObjectProperty<>(Scope.EVERYWHERE);
    private Optional<Target> target = Optional.empty();
    private AlarmSettings shown = AlarmSettings.DEFAULT;

    /** Selects which list of thresholds applies. */
    public enum Scope {
        /** The list shared by all servers that have none of their own. */
        EVERYWHERE,
        /** The displayed server's own list. */
        HERE
    }

    /** Creates the form and starts to watch the thresholds from the settings. */
    public ThresholdsForm(AlarmSource source, SettingsStore settings) {
        this.source = source;
        this.settings = settings;
        scope.addListener((_, _, next) -> choose(next));
        refresh();
    }

    /** Returns the text of each threshold that applies. */
    public ObservableList<String> thresholdTexts() {
        return thresholdTexts;
    }

    /** Returns the text being typed for a new threshold. */
    public StringProperty typedProperty() {
        return typed;
    }

    /**
     * Returns whether the shared thresholds or the server's own ones apply. The value is {@link Scope#EVERYWHERE}
     * (shared) while no server is shown.
     */
    public ObjectProperty<Scope> scopeProperty() {
        return scope;
    }

    /** Returns the displayed server. */
    public Optional<Target> target() {
        return target;
    }

    public boolean isFull() {
        return thresholdTexts.size() >= MAX;
    }

    /** Parses the typed text. Returns empty if the text is blank. */
    public Optional<Reading> reading() {
        return Optional.of(typed.get()).filter(text -> !text.isBlank()).map(ThresholdParser::read);
    }

    /** Adds the typed threshold if it is valid and the list is not full. */
    public void add() {
        syncWithSettings();
        if (!isFull() && reading().orElse(null) instanceof Reading.Valid(Threshold threshold)) {
            save(Stream.concat(thresholdTexts.stream(), Stream.of(threshold.text()))
                    .toList());
            typed.set("");
        }
    }

    /** Removes a threshold and puts its text into the input field, so that the user can edit it and add it again. */
    public void removeForEditing(String text) {
        syncWithSettings();
        save(thresholdTexts.stream().filter(each -> !each.equals(text)).toList());
        typed.set(text);
    }

    /** Returns whether notifications about alarms are turned off. */
    public boolean isQuiet() {
        return settings.current().alarms().quiet();
    }

    /** Turns notifications about alarms off (true) or on (false). */
    public void setQuiet(boolean quiet) {
        change(settings.current().alarms().withQuiet(quiet));
    }

    /** Switches to the thresholds of the server that is now displayed. */
    public void accept(Frame frame) {
        if (!frame.state().target().equals(target)) {
            target = frame.state().target();
            refresh();
        }
        syncWithSettings();
    }

    /**
     * Reloads the alarm settings if they have changed. A recording's window shares the settings and may have changed
     * them.
     */
    void syncWithSettings() {
        if (!settings.current().alarms().equals(shown)) {
            refresh();
        }
    }

    private Optional<AlarmSettings.ServerThresholds> own() {
        return target.flatMap(server -> settings.current().alarms().of(server.id()));
    }

    private void refresh() {
        shown = settings.current().alarms();
        boolean here = own().filter(AlarmSettings.ServerThresholds::inUse).isPresent();
        scope.set(here ? Scope.HERE : Scope.EVERYWHERE);
        thresholdTexts.setAll(effectiveThresholds());
        source.watch(SavedThresholds.read(thresholdTexts));
    }

    private List<String> effectiveThresholds() {
        return own().filter(AlarmSettings.ServerThresholds::inUse)
                .map(AlarmSettings.ServerThresholds::thresholds)
                .orElseGet(() -> settings.current().alarms().everywhere());
    }

    /**
     * Switches between the shared thresholds and the server's own. A server's own list starts as a copy of the shared
     * list, and is kept while it is not in use.
     */
    private void choose(Scope next) {
        AlarmSettings now = settings.current().alarms();
        target.map(Target::id).ifPresent(client -> {
            AlarmSettings.ServerThresholds thresholds =
                    now.of(client).orElse(new AlarmSettings.ServerThresholds(client, now.everywhere(), false));
            if (thresholds.inUse() != (next == Scope.HERE)) {
                change(now.with(
                        new AlarmSettings.ServerThresholds(client, thresholds.thresholds(), next == Scope.HERE)));
            }
        });
    }

    private void save(List<String> thresholds) {
        AlarmSettings now = settings.current().alarms();
        change(
                scope.get() == Scope.HERE && target.isPresent()
                        ? now.with(
                                new AlarmSettings.ServerThresholds(target.get().id(), thresholds, true))
                        : now.withEverywhere(thresholds));
    }

    private void change(AlarmSettings next) {
        settings.change(now -> now.withAlarms(next));
        refresh();
    }
}
