package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.replay.RecordingMetadata;
import io.ticketing.app.operations.recording.replay.ReplayStatus;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/**
 * The bar above every view of a replay. It shows which recording and which time are displayed, and has the playback
 * controls.
 */
public final class ReplayBar extends VBox {
    /** The banner mentions loading only after this many periodic refreshes, which take a quarter of a second. */
    private static final int SHORT_TICKS = 5;

    private final Texts texts = Texts.forPackageOf(ReplayBar.class);
    private final RecordingFormatter formatter = new RecordingFormatter(texts);
    private final ReplayViewModel model;
    private final Label banner = new Label("", Icons.of(MaterialDesignH.HISTORY));
    private final Label problem = Labels.note("replay-problem", "replay-problem");
    private final Label partial = Labels.note("replay-partial", "warning-line");
    private final OutcomeLine outcome;
    private final InsightSource source;
    private final Label position = new Label();
    /** An invisible label that reserves the width of the longest position text. */
    private final Label longest = new Label();

    private final Button play = button("play", MaterialDesignP.PLAY, this::playOrPause);
    private final ReplayTrack track;
    private final boolean isHistory;
    private int ticksReading;
    private int ticksPartly;

    /** Creates the bar. If {@code history} is present, the bar has a button that returns to live data. */
    public ReplayBar(
            ReplayViewModel model,
            Optional<HistoryViewModel> history,
            InsightSource source,
            NameLookup names,
            Supplier<Optional<Subject>> subject) {
        this.source = source;
        this.isHistory = history.isPresent();
        this.model = model;
        FindingFormatter findings = new FindingFormatter(
                names,
                new ClockMapping(model.recorded().startNanos(), model.recorded().startWallMillis()));
        this.track = new ReplayTrack(model, findings);
        this.outcome = new OutcomeLine(model, history, findings, subject);
        HBox.setHgrow(track, Priority.ALWAYS);
        getStyleClass().add("replay-bar");
        banner.setId("replay-banner");
        banner.setWrapText(true);
        banner.setMinHeight(Region.USE_PREF_SIZE);
        HBox head = Panes.row(8, banner, Panes.spacer());
        history.ifPresent(way -> {
            Button now = Buttons.of("back-to-now", texts.text("past.now"), () -> {
                way.offerReturnTo(model.shownInstant());
                way.returnToNow();
            });
            now.getStyleClass().add("accent");
            head.getChildren().add(now);
        });
        getChildren().addAll(head, outcome, problem, controls(), partial);
        tick();
    }

    public void playOrPause() {
        model.playOrPause();
    }

    private HBox controls() {
        Button previous = button("previous", MaterialDesignS.SKIP_PREVIOUS, model::toPreviousEvent);
        Button next = button("next", MaterialDesignS.SKIP_NEXT, model::toNextEvent);
        position.setId("replay-place");
        HBox controls = Panes.row(8, Panes.row(2, previous, play, next), track, speeds());
        // Recordings are compared by the time since their start. The start of a server's history means nothing.
        if (!isHistory) {
            controls.getChildren().add(2, fixedWidthPosition());
        }
        return controls;
    }

    /** Reserves space for the longest position text, so that the slider does not move under the mouse. */
    private StackPane fixedWidthPosition() {
        longest.setVisible(false);
        StackPane room = new StackPane(longest, position);
        room.setAlignment(Pos.CENTER_RIGHT);
        room.setMinWidth(Region.USE_PREF_SIZE);
        return room;
    }

    private String positionText(long offsetNanos) {
        return texts.text(
                "place",
                Formats.seconds(offsetNanos),
                Formats.seconds(model.recorded().lengthNanos()));
    }

    private Button button(String name, Ikon icon, Runnable action) {
        return Buttons.icon("replay-" + name, texts.text(name), icon, action);
    }

    private void name(Button button, String name) {
        button.setAccessibleText(texts.text(name));
        button.setTooltip(new Tooltip(texts.text(name)));
    }

    private ComboBox<Double> speeds() {
        ComboBox<Double> speeds = Inputs.list("replay-speed", ReplayViewModel.SPEEDS, 1.0, ReplayBar::speedText);
        speeds.setAccessibleText(texts.text("speed"));
        speeds.setTooltip(new Tooltip(texts.text("speed")));

        speeds.valueProperty().bindBidirectional(model.speedProperty());
        speeds.setMinWidth(Region.USE_PREF_SIZE);
        return speeds;
    }

    /** Shows the player's current position. */
    public void tick() {
        model.tick();
        track.tick();
        outcome.tick();
        ReplayStatus now = model.statusProperty().get();
        RecordingMetadata recorded = model.recorded();
        banner.setText(texts.text(
                bannerKey(now),
                isHistory
                        ? texts.text("past.source")
                        : texts.text(
                                "source",
                                recorded.file().getFileName(),
                                recorded.nodes().stream().map(Object::toString).collect(Collectors.joining(", "))),
                Formats.dayAndTime(model.shownInstant().toEpochMilli()),
                Formats.timeOfDay(recorded.wallMillis(now.partlySinceNanos().orElse(now.shownNanos())))));
        longest.setText(positionText(recorded.lengthNanos()));
        position.setText(positionText(now.shownNanos() - recorded.startNanos()));
        problem.setText(
                now.problem().isEmpty()
                        ? formatter.flaws(recorded.defects())
                        : texts.text("unreadable", now.problem().get()));
        partial.setText(whatIsLeftOut());
        showPlaying(now.isPlaying());
        if (now.isPlaying() || now.isReading()) {
            Ticker.keepSmooth(this);
        }
    }

    private String whatIsLeftOut() {
        if (model.recorded().hasOnlyEvents()) {
            return texts.text("only.events");
        }
        int keys = source.newest().leftOut().keys();
        return keys == 0 ? "" : texts.text("past.partial", Formats.count(keys));
    }

    /** Returns the resource key of the banner. Loading that finishes quickly is not mentioned. */
    private String bannerKey(ReplayStatus now) {
        ticksReading = now.isReading() ? ticksReading + 1 : 0;
        ticksPartly = now.partlySinceNanos().isPresent() ? ticksPartly + 1 : 0;
        if (ticksReading > SHORT_TICKS) {
            return "banner.reading";
        }
        return ticksPartly > SHORT_TICKS ? "banner.partly" : "banner";
    }

    private void showPlaying(boolean isPlaying) {
        String name = isPlaying ? "pause" : "play";
        if (!texts.text(name).equals(play.getAccessibleText())) {
            play.setGraphic(Icons.of(isPlaying ? MaterialDesignP.PAUSE : MaterialDesignP.PLAY));
            name(play, name);
        }
    }

    /** Formats a speed, such as "0.5×". */
    private static String speedText(double speed) {
        return (speed < 1 ? Formats.decimal(speed) : Formats.count(Math.round(speed))) + "×";
    }
}
