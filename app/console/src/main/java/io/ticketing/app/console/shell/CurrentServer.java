package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.connect.ConnectViewModel;
import io.ticketing.app.console.pages.connect.PromptFormatter;
import io.ticketing.app.operations.connection.Target;
import java.util.Optional;

/**
 * Tracks the server that a window is connected to, and updates what depends on that server: the layout, the color of
 * the top bar's stripe and the view to open next. Use this class only on the JavaFX thread.
 */
final class CurrentServer {
    private final ServerLayouts layouts;
    private final TopBar topBar;
    private final Views views;
    private final Notices notices;
    private Optional<Target> target = Optional.empty();

    CurrentServer(ServerLayouts layouts, TopBar topBar, Views views, Notices notices) {
        this.layouts = layouts;
        this.topBar = topBar;
        this.views = views;
        this.notices = notices;
    }

    /** Listens for changes to the saved servers and for prompts from connection attempts. */
    void follow(ConnectViewModel servers) {
        servers.promptProperty().subscribe(this::onPrompt);
        servers.profilesProperty().addListener(_ -> paint());
    }

    private void onPrompt(ConnectViewModel.Prompt prompt) {
        if (prompt.blocksConnection()) {
            views.openConnect();
        } else if (prompt.isNotice()) {
            notices.inform(new PromptFormatter().of(prompt));
        }
    }

    private void paint() {
        topBar.paint(layouts.profile());
    }

    /**
     * Switches to the given server. Returns whether the user has just chosen it, which includes choosing the same
     * server again.
     */
    @SuppressWarnings("ReferenceEquality")
    boolean moveTo(Optional<Target> next) {
        boolean isChosenNow = next.isPresent() && next.get() != target.orElse(null);
        target = next;
        if (isChosenNow) {
            layouts.moveTo(next);
            paint();
        }
        return isChosenNow;
    }

    /** Opens the overview if the Connect view or the start page is open. */
    void openOverviewIfWaiting() {
        if (views.isOpen(Views.CONNECT) || views.isOpen(Views.START)) {
            views.open(Views.OVERVIEW);
        }
    }
}
