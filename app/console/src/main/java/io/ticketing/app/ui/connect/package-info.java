/** The view for choosing, saving and connecting to servers. */
@NullMarked
package io.ticketing.app.ui.connect;

import org.jspecify.annotations.NullMarked;
