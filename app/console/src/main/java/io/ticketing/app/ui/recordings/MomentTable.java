package io.ticketing.app.ui.recordings;

import io.ticketing.app.compare.KeyPair;
import io.ticketing.app.ui.kit.WholeNumbers;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.collections.ObservableList;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/** The keys of two recordings side by side, at one distance from their beginnings. */
final class MomentTable extends TableView<KeyPair> {
    private final Texts texts;

    MomentTable(ObservableList<KeyPair> rows, Texts texts) {
        super(rows);
        this.texts = texts;
        setId("comparison-keys");
        getStyleClass().addAll("dense", "comparison-table");
        setFixedCellSize(22);
        setAccessibleText(texts.text("compare.moment"));
        getColumns().add(column("column.key", 170, pair -> KeyText.escaped(pair.key())));
        getColumns().add(side("column.shown", KeyPair::first));
        getColumns().add(side("column.other", KeyPair::second));
        getColumns().add(column("column.differs", 240, this::differences));
    }

    private TableColumn<KeyPair, String> side(String title, Function<KeyPair, Optional<ObservedKey>> side) {
        TableColumn<KeyPair, String> both = new TableColumn<>(texts.text(title));
        both.getColumns().add(column("column.state", 80, pair -> side.apply(pair)
                .map(key -> texts.text("state." + key.holding()))
                .orElse(texts.text("state.none"))));
        TableColumn<KeyPair, String> token = column("column.token", 110, pair -> side.apply(pair)
                .flatMap(key -> Optional.ofNullable(key.holder()))
                .map(holder -> Formats.unsigned(holder.fencingToken()))
                .orElse(""));
        WholeNumbers.fit(this, token);
        both.getColumns().add(token);
        both.getColumns().add(column("column.waiters", 70, pair -> side.apply(pair)
                .map(key -> Formats.count(key.waiters()))
                .orElse("")));
        return both;
    }

    private TableColumn<KeyPair, String> column(String title, double width, Function<KeyPair, String> text) {
        TableColumn<KeyPair, String> column = new TableColumn<>(texts.text(title));
        column.setPrefWidth(width);
        column.setCellValueFactory(row -> new ReadOnlyStringWrapper(text.apply(row.getValue())));
        return column;
    }

    private String differences(KeyPair pair) {
        return pair.differences().stream()
                .map(difference -> texts.text("differs." + difference))
                .collect(Collectors.joining(", "));
    }
}
