/** The specification's two tables as a live picture: which row fires, why, and what goes over the wire. */
@NullMarked
package io.ticketing.app.ui.matrix;

import org.jspecify.annotations.NullMarked;
