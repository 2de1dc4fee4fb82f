/** The view for choosing, saving and connecting to servers. */
@NullMarked
package io.ticketing.app.console.pages.connect;

import org.jspecify.annotations.NullMarked;
