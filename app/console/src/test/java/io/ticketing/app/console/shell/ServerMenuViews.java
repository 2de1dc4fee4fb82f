package io.ticketing.app.console.shell;

import java.util.List;

/** Tells the tests of other packages which views open from the server menu. */
public final class ServerMenuViews {
    public static final List<String> IDS = Views.IN_SERVER_MENU;

    private ServerMenuViews() {}
}
