/** The "?" of every view: what it is for, and what its words mean. */
@NullMarked
package io.ticketing.app.ui.help;

import org.jspecify.annotations.NullMarked;
