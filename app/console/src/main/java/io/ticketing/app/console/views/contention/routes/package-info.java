/** Where the tabs of the Contention view lead. */
@NullMarked
package io.ticketing.app.console.views.contention.routes;

import org.jspecify.annotations.NullMarked;
