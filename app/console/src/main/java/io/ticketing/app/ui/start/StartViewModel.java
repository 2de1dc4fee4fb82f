package io.ticketing.app.ui.start;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.Profiles;
import io.ticketing.app.settings.Settings;
import io.ticketing.app.ui.kit.ItemLists;
import java.util.Comparator;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/** Decides what the start page shows, and lists the saved servers for it. Use it only on the JavaFX thread. */
final class StartViewModel {
    private final ObjectProperty<Page> page;
    private final StringProperty search = new SimpleStringProperty("");
    private final ObservableList<Profile> servers = FXCollections.observableArrayList();
    private final ObservableValue<Profiles> saved;

    /** The two parts of the start page. */
    enum Page {
        SERVERS,
        INTRODUCTION
    }

    /** Creates the model, which starts with the introduction only if the console has never been used before. */
    StartViewModel(Settings atStart, ObservableValue<Profiles> saved) {
        this.saved = saved;
        // The window's position is saved whenever the console closes, so only the first start has none.
        boolean isFirstStart =
                atStart.profiles().all().isEmpty() && atStart.layout().window() == null;
        this.page = new SimpleObjectProperty<>(isFirstStart ? Page.INTRODUCTION : Page.SERVERS);
        saved.addListener((_, before, now) -> {
            if (before.all().isEmpty() && !now.all().isEmpty()) {
                page.set(Page.SERVERS);
            }
            refresh();
        });
        search.addListener((_, _, _) -> refresh());
        refresh();
    }

    ObjectProperty<Page> pageProperty() {
        return page;
    }

    StringProperty searchProperty() {
        return search;
    }

    /** Returns the saved servers that match the search, with the most recently used one first. */
    ObservableList<Profile> servers() {
        return servers;
    }

    boolean hasSavedServers() {
        return !saved.getValue().all().isEmpty();
    }

    private void refresh() {
        Profiles profiles = saved.getValue();
        ItemLists.update(
                servers,
                profiles.all().stream()
                        .filter(profile -> profile.matches(search.get()))
                        .sorted(Comparator.comparing(Profile::used, Comparator.nullsLast(Comparator.reverseOrder()))
                                .thenComparing(Profile::name, String.CASE_INSENSITIVE_ORDER))
                        .toList());
    }
}
