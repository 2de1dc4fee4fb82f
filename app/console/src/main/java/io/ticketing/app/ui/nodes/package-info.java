/** Which node leads, how far the others are, and who led before. */
@NullMarked
package io.ticketing.app.ui.nodes;

import org.jspecify.annotations.NullMarked;
