package io.ticketing.app.ui.start;

import io.ticketing.app.serverstatus.StatusBoard;
import io.ticketing.app.settings.Profile;
import java.util.function.Consumer;

/**
 * What the start page needs from outside its own window.
 *
 * @param statuses the status of the saved servers, which all windows share
 * @param openInNewWindow opens another console window that connects to the server
 */
public record StartServices(StatusBoard statuses, Consumer<Profile> openInNewWindow) {}
