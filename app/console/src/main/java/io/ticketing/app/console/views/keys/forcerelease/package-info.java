/** The dialog that releases other clients' locks. It releases only the locks that it shows. */
@NullMarked
package io.ticketing.app.console.views.keys.forcerelease;

import org.jspecify.annotations.NullMarked;
