package io.ticketing.app.ui.shell;

import io.ticketing.app.state.Target;
import io.ticketing.app.ui.connect.ConnectViewModel;
import io.ticketing.app.ui.connect.PromptWords;
import java.util.Optional;

/**
 * The server that a window is connected to, and what changes with it: how the window is arranged, its colour, and which view
 * is wanted next. On the JavaFX thread.
 */
final class CurrentServer {
    private final LayoutPerServer layouts;
    private final TopBar topBar;
    private final Views views;
    private final Notices notices;
    private Optional<Target> target = Optional.empty();

    CurrentServer(LayoutPerServer layouts, TopBar topBar, Views views, Notices notices) {
        this.layouts = layouts;
        this.topBar = topBar;
        this.views = views;
        this.notices = notices;
    }

    /** Keeps up with what is saved of servers, and with what comes of connecting to one. */
    void follow(ConnectViewModel servers) {
        servers.promptProperty().addListener((_, _, now) -> tell(now));
        servers.profilesProperty().addListener(_ -> paint());
    }

    private void tell(ConnectViewModel.Prompt prompt) {
        if (prompt.isInTheWay()) {
            views.openConnect();
        } else if (prompt.isAfterwards()) {
            notices.say(new PromptWords().of(prompt));
        }
    }

    private void paint() {
        topBar.paint(layouts.profile());
    }

    /** Returns whether this one was chosen just now, also when it is the same server once more. */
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

    /** Whoever waited where one connects goes on to the overview. */
    void enter() {
        if (views.isOpen(Views.CONNECT) || views.isOpen(Views.START)) {
            views.open(Views.OVERVIEW);
        }
    }
}
