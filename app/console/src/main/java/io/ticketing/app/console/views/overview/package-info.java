/** The Overview, which shows what is wrong, since when and who causes it. It also has a full-screen wall display. */
@NullMarked
package io.ticketing.app.console.views.overview;

import org.jspecify.annotations.NullMarked;
