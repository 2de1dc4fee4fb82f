/** The dialogs that release other clients' locks. They release only the locks that they show. */
@NullMarked
package io.ticketing.app.console.views.keys.forcerelease;

import org.jspecify.annotations.NullMarked;
