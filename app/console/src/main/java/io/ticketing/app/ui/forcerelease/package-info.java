/** The dialogs that release somebody else's locks, and only the locks that they show. */
@NullMarked
package io.ticketing.app.ui.forcerelease;

import org.jspecify.annotations.NullMarked;
