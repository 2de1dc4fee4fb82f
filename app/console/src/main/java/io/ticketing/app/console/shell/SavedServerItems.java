package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.start.ServerOrder;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.Profiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;

/** Creates the server menu's items for the saved servers, with submenus where one menu would outgrow the screen. */
record SavedServerItems(Consumer<Profile> open) {
    private static final Texts TEXTS = Texts.forPackageOf(SavedServerItems.class);
    private static final int MAX_IN_MENU = 10;
    private static final int MAX_IN_SUBMENU = 20;

    /** Returns the server's name after its folder. */
    static String pathOf(Profile server) {
        return server.folder().isBlank() ? server.name() : String.join(" / ", server.folder(), server.name());
    }

    /** Returns an item for each of a few servers. More servers get a submenu for each folder. */
    List<MenuItem> of(Profiles saved) {
        List<Profile> all = ServerOrder.of(saved);
        if (all.size() <= MAX_IN_MENU) {
            return all.stream().map(server -> item(pathOf(server), server)).toList();
        }
        Map<String, List<MenuItem>> folders = all.stream()
                .collect(Collectors.groupingBy(
                        server -> server.folder().strip(),
                        () -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER),
                        Collectors.mapping(server -> item(server.name(), server), Collectors.toList())));
        List<MenuItem> items = new ArrayList<>();
        folders.forEach((folder, content) -> items.addAll(folder.isEmpty() ? content : List.of(menu(folder, content))));
        return items.size() <= MAX_IN_MENU ? items : List.of(menu(TEXTS.text("menu.saved"), items));
    }

    private MenuItem item(String text, Profile server) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> open.accept(server));
        return item;
    }

    private static MenuItem menu(String title, List<MenuItem> content) {
        Menu menu = new Menu(title);
        menu.setMnemonicParsing(false);
        menu.getItems().setAll(content.size() <= MAX_IN_SUBMENU ? content : ranges(content));
        return menu;
    }

    private static List<MenuItem> ranges(List<MenuItem> items) {
        return items.stream()
                .gather(Gatherers.windowFixed(MAX_IN_SUBMENU))
                .map(range -> menu(
                        TEXTS.text(
                                "menu.range",
                                range.getFirst().getText(),
                                range.getLast().getText()),
                        range))
                .toList();
    }
}
