/**
 * The Learn view, which plays lessons and scenarios as a picture of a lock, and shows which rules of the specification
 * apply.
 */
@NullMarked
package io.ticketing.app.console.views.learn;

import org.jspecify.annotations.NullMarked;
