/** The operator's own locks and waits: the bar below every view, the warnings, and keeping a key for longer. */
@NullMarked
package io.ticketing.app.console.views.keys.own;

import org.jspecify.annotations.NullMarked;
