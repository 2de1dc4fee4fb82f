/**
 * The view of key patterns (such as {@code order:*}), which compares how long their keys are held with their leases.
 */
@NullMarked
package io.ticketing.app.console.views.patterns;

import org.jspecify.annotations.NullMarked;
