/**
 * The window around the views: the top bar, the navigation bar, the content and the status bar. Each view plugs in as a
 * {@link io.ticketing.app.console.shell.ViewEntry}.
 */
@NullMarked
package io.ticketing.app.console.shell;

import org.jspecify.annotations.NullMarked;
