/** The form in which the operator types an acquire or a release, and what it says the server would do. */
@NullMarked
package io.ticketing.app.console.views.keys.acquire;

import org.jspecify.annotations.NullMarked;
