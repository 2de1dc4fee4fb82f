/** The view of key patterns, which compares their holds with their leases. */
@NullMarked
package io.ticketing.app.ui.patterns;

import org.jspecify.annotations.NullMarked;
