/** Tables and charts of all views into files. */
@NullMarked
package io.ticketing.app.ui.export;

import org.jspecify.annotations.NullMarked;
