package io.ticketing.app.ui.overview;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.Instants;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.ui.alarms.AlarmsView;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/** What is wrong, since when, and because of whom? The first view of a server. */
public final class OverviewView extends BorderPane implements View {
    private final Texts texts = Texts.beside(OverviewView.class);
    private final OverviewViewModel model;
    private final Summary summary;
    private final WorstBlockers blockers;
    private final AlarmsView alarms;
    private final Tiles alarmTiles;
    private final ScrollPane scroll;

    /**
     * The view.
     *
     * @param dress gives the wall's scene the console's look, in so many percent of its size
     */
    public OverviewView(
            OverviewViewModel model,
            AlarmsView alarms,
            Node saveIncident,
            Destinations destinations,
            ObjIntConsumer<Scene> dress) {
        this.model = model;
        this.alarms = alarms;
        this.summary = new Summary(
                model,
                destinations,
                Buttons.of(
                        "overview-wall",
                        texts.text("wall"),
                        MaterialDesignF.FULLSCREEN,
                        () -> Wall.show(getScene().getWindow(), model, destinations, dress)),
                saveIncident);
        this.blockers = new WorstBlockers(model.situation(), destinations);
        this.alarmTiles = new Tiles(30, List.of(alarms, alarms.thresholds()), List.of(62, 38));
        VBox content = Panes.column("overview", 10, summary, blockers, alarmTiles);
        content.setMinSize(0, USE_PREF_SIZE);
        VBox.setVgrow(summary, Priority.ALWAYS);
        VBox.setVgrow(alarmTiles, Priority.ALWAYS);
        this.scroll = Panes.scrolling(content);
        scroll.setFitToHeight(true);
        setCenter(scroll);
    }

    @Override
    public void accept(Frame frame) {
        alarms.accept(frame);
        model.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        if (summary.refresh()) {
            blockers.show(model.situation());
        }
        alarmTiles.fit();
        alarms.tick(nowNanos);
    }

    @Override
    public void showPart(String formerId) {
        scroll.setVvalue(scroll.getVmax());
    }

    @Override
    public List<Exportable> exports(Supplier<Instants> now) {
        Exportable charts =
                new Exportable.Chart("overview-chart", () -> new ActivityCharts(model.situation()).drawing());
        return Stream.concat(alarms.exports(now).stream(), Stream.of(charts)).toList();
    }
}
