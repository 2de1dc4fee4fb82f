/** What a console shows before it shows a server. */
@NullMarked
package io.ticketing.app.ui.start;

import org.jspecify.annotations.NullMarked;
