/** What do clients see when the leader goes? A drill: its order, how it goes, and what it came to. */
@NullMarked
package io.ticketing.app.ui.drill;

import org.jspecify.annotations.NullMarked;
