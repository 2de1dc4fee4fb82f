/** Tells in sentences what became of the operator's requests, for the window and for pages. */
@NullMarked
package io.ticketing.app.operations.action.story;

import org.jspecify.annotations.NullMarked;
