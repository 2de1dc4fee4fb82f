package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Clipboards;
import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.time.TimeText;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.settings.ProfileLink;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignU;

/**
 * The controls in the top bar for going back in time: a menu of earlier times at which to show the server, and a button
 * that copies a link to what is shown.
 */
public final class HistoryControls extends HBox {
    private static final List<Integer> MINUTES = List.of(1, 5, 15, 60);

    private final Texts texts = Texts.forPackageOf(HistoryControls.class);
    private final HistoryViewModel model;
    /** A binding holds the controls only weakly, and the model outlives the window of each earlier time. */
    private final ObjectProperty<OptionalInt> percentLoaded = new SimpleObjectProperty<>(OptionalInt.empty());

    private final MenuButton menu = new MenuButton(texts.text("past.back"), Icons.of(MaterialDesignH.HISTORY));

    private final Button again;

    /**
     * Creates the controls, which are hidden while no server is selected.
     *
     * @param shown supplies the place and the time that the window shows
     */
    public HistoryControls(HistoryViewModel model, Supplier<LinkedPlace> shown) {
        super(4);
        this.model = model;
        again = Buttons.of(
                "go-back-again",
                "",
                MaterialDesignU.UNDO,
                () -> model.offeredMoment().ifPresent(this::goTo));
        again.setTooltip(new Tooltip(texts.text("past.again")));
        again.getStyleClass().add("flat");
        again.visibleProperty().bind(again.textProperty().isNotEmpty());
        again.managedProperty().bind(again.visibleProperty());
        menu.setId("go-back");
        menu.setOnShowing(_ -> offer());
        Button link = Buttons.icon(
                "copy-link",
                texts.text("past.link"),
                MaterialDesignL.LINK_VARIANT,
                () -> model.live().target().ifPresent(target -> {
                    ClockMapping now = new ClockMapping(System.nanoTime(), System.currentTimeMillis());
                    long aheadMillis = model.live().journal().aheadMillisOf(now);
                    Clipboards.copy(ProfileLink.write(target, shown.get().shiftedBy(aheadMillis)));
                    model.showLinkCopied();
                }));
        setAlignment(Pos.CENTER_LEFT);
        setMinWidth(Region.USE_PREF_SIZE);
        getChildren().addAll(again, new StackPane(menu, loading()), link);
        managedProperty().bind(visibleProperty());
        tick();
    }

    /** Creates the progress and its button. They take the place of the menu, so that nothing in the top bar moves. */
    private Node loading() {
        ProgressBar bar = new ProgressBar(0);
        bar.setId("go-back-progress");
        bar.setPrefWidth(0);
        bar.setMaxWidth(Double.MAX_VALUE);
        Label words = Labels.forControl(texts.text("past.loading"), bar, "hint");
        VBox progress = new VBox(2, words, bar);
        progress.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(progress, Priority.ALWAYS);
        Button cancel =
                Buttons.icon("go-back-stop", texts.text("past.stop"), MaterialDesignC.CLOSE, model::cancelLoading);
        HBox loading = Panes.row(4, progress, cancel);
        percentLoaded.bind(model.percentLoadedProperty());
        percentLoaded.subscribe(percent -> {
            boolean hadFocus = menu.isFocused() || cancel.isFocused();
            bar.setProgress(percent.orElse(0) / 100.0);
            loading.setVisible(percent.isPresent());
            menu.setVisible(percent.isEmpty());
            if (hadFocus) {
                (percent.isPresent() ? cancel : menu).requestFocus();
            }
        });
        return loading;
    }

    /** Shows the controls if a server is selected. */
    public void tick() {
        setVisible(model.live().target().isPresent());
        again.setText(model.offeredMoment()
                .map(moment -> Formats.clockTime(moment.toEpochMilli()))
                .orElse(""));
    }

    private void offer() {
        menu.getItems().clear();
        model.reach()
                .ifPresentOrElse(
                        this::offer,
                        () -> add("none", texts.text("past.unavailable"), () -> {})
                                .setDisable(true));
    }

    private void offer(Duration reach) {
        for (int minutes : MINUTES) {
            add(
                            Integer.toString(minutes),
                            texts.text("past.minutes", Formats.duration(Duration.ofMinutes(minutes))),
                            () -> goTo(Instant.now().minus(Duration.ofMinutes(minutes))))
                    .setDisable(reach.toMinutes() < minutes);
        }
        Instant oldest = Instant.now().minus(reach);
        add("oldest", texts.text("past.oldest", Formats.dayAndTime(oldest.toEpochMilli())), () -> goTo(oldest));
        add("time", texts.text("past.other"), this::askForTime);
    }

    private MenuItem add(String id, String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setId("go-back-" + id);
        item.setOnAction(_ -> action.run());
        menu.getItems().add(item);
        return item;
    }

    private void askForTime() {
        ConsoleDialog dialog = new ConsoleDialog(getScene().getWindow(), "go-back-dialog", texts.text("past.back"));
        TextField typed = new TextField();
        typed.setId("go-back-typed");
        Label question = Labels.paragraph(texts.text("past.when"));
        question.setLabelFor(typed);
        dialog.setContent(400, new VBox(4, question, typed, Labels.paragraph(texts.text("past.when.hint"), "hint")));
        Button go = dialog.addDefault("go-back-go", texts.text("past.back"), () -> {
            dialog.close();
            moment(typed.getText()).ifPresent(this::goTo);
        });
        go.disableProperty().bind(typed.textProperty().map(text -> moment(text).isEmpty()));
        dialog.addCancel("go-back-cancel", texts.text("past.cancel"));
        dialog.show(typed);
    }

    private static Optional<Instant> moment(String typed) {
        long nowMillis = System.currentTimeMillis();
        return new TimeText(ZoneId.systemDefault(), nowMillis)
                .read(typed).stream()
                        .filter(millis -> millis <= nowMillis)
                        .mapToObj(Instant::ofEpochMilli)
                        .findAny();
    }

    private void goTo(Instant moment) {
        model.goTo(moment, Optional.empty());
    }
}
