/** The Overview, which shows what is wrong, since when and who causes it. It also has a full-screen wall display. */
@NullMarked
package io.ticketing.app.ui.overview;

import org.jspecify.annotations.NullMarked;
