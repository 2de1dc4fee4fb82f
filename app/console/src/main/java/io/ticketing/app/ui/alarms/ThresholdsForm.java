package io.ticketing.app.ui.alarms;

import io.ticketing.app.fx.Frame;
import io.ticketing.app.settings.AlarmSettings;
import io.ticketing.app.settings.SavedThresholds;
import io.ticketing.app.settings.SettingsKeeper;
import io.ticketing.app.state.Target;
import io.ticketing.app.threshold.Alarms;
import io.ticketing.app.threshold.Threshold;
import io.ticketing.app.threshold.ThresholdReader;
import io.ticketing.app.threshold.ThresholdReader.Reading;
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
 * The thresholds that count for the server that is shown, and what is typed to become another one. Kept in the settings. On
 * the JavaFX thread.
 */
public final class ThresholdsForm {
    /** More of them than anybody can keep in mind. */
    static final int MAX = 30;

    private final Alarms alarms;
    private final SettingsKeeper settings;
    private final ObservableList<String> written = FXCollections.observableArrayList();
    private final StringProperty typed = new SimpleStringProperty("");
    private final ObjectProperty<Scope> scope = new SimpleObjectProperty<>(Scope.EVERYWHERE);
    private List<Threshold> watched = List.of();
    private Optional<Target> target = Optional.empty();
    private AlarmSettings shown = AlarmSettings.FIRST;

    /** For which servers the thresholds are that count. */
    public enum Scope {
        /** For every server that has none of its own. */
        EVERYWHERE,
        /** For the one that is shown. */
        HERE
    }

    /** Has the thresholds of the settings watched. */
    public ThresholdsForm(Alarms alarms, SettingsKeeper settings) {
        this.alarms = alarms;
        this.settings = settings;
        scope.addListener((_, _, next) -> choose(next));
        refresh();
    }

    /** Those that count, as they are written. */
    public ObservableList<String> written() {
        return written;
    }

    /** Those that count and can be read. */
    public List<Threshold> watched() {
        return watched;
    }

    /** What is to become another one. */
    public StringProperty typedProperty() {
        return typed;
    }

    /** For whom those are that count; only for every server while none is shown. */
    public ObjectProperty<Scope> scopeProperty() {
        return scope;
    }

    /** The server that is shown. */
    public Optional<Target> target() {
        return target;
    }

    /** Whether there is room for another one. */
    public boolean isFull() {
        return written.size() >= MAX;
    }

    /** What is typed, as it is read; empty while nothing is. */
    public Optional<Reading> reading() {
        return Optional.of(typed.get()).filter(text -> !text.isBlank()).map(ThresholdReader::read);
    }

    /** Watches what is typed, if it can be read. */
    public void add() {
        follow();
        if (!isFull() && reading().orElse(null) instanceof Reading.Valid(Threshold threshold)) {
            save(Stream.concat(written.stream(), Stream.of(threshold.text())).toList());
            typed.set("");
        }
    }

    /** Watches this one no more; it can be typed anew from where it was. */
    public void takeBack(String text) {
        follow();
        save(written.stream().filter(each -> !each.equals(text)).toList());
        typed.set(text);
    }

    /** Whether nobody wants to be told of alarms. */
    public boolean isQuiet() {
        return settings.now().alarms().quiet();
    }

    /** Has alarms told, or not. */
    public void keepQuiet(boolean quiet) {
        change(settings.now().alarms().withQuiet(quiet));
    }

    /** Turns to the thresholds of the server that is shown. */
    public void accept(Frame frame) {
        if (!frame.state().target().equals(target)) {
            target = frame.state().target();
            refresh();
        }
        follow();
    }

    /** Takes over what was chosen since, since the window of a recording has the same settings. */
    void follow() {
        if (!settings.now().alarms().equals(shown)) {
            refresh();
        }
    }

    private Optional<AlarmSettings.Own> own() {
        return target.flatMap(server -> settings.now().alarms().of(server.clientText()));
    }

    private void refresh() {
        shown = settings.now().alarms();
        boolean here = own().filter(AlarmSettings.Own::inUse).isPresent();
        scope.set(here ? Scope.HERE : Scope.EVERYWHERE);
        written.setAll(counting());
        watched = SavedThresholds.read(written);
        alarms.watch(watched);
    }

    private List<String> counting() {
        return own().filter(AlarmSettings.Own::inUse)
                .map(AlarmSettings.Own::thresholds)
                .orElseGet(() -> settings.now().alarms().everywhere());
    }

    /** A server's own begin as those for every server, and are kept while they do not count. */
    private void choose(Scope next) {
        AlarmSettings now = settings.now().alarms();
        target.map(Target::clientText).ifPresent(client -> {
            AlarmSettings.Own own = now.of(client).orElse(new AlarmSettings.Own(client, now.everywhere(), false));
            if (own.inUse() != (next == Scope.HERE)) {
                change(now.with(new AlarmSettings.Own(client, own.thresholds(), next == Scope.HERE)));
            }
        });
    }

    private void save(List<String> thresholds) {
        AlarmSettings now = settings.now().alarms();
        change(
                scope.get() == Scope.HERE && target.isPresent()
                        ? now.with(new AlarmSettings.Own(target.get().clientText(), thresholds, true))
                        : now.withEverywhere(thresholds));
    }

    private void change(AlarmSettings next) {
        settings.change(now -> now.withAlarms(next));
        refresh();
    }
}
