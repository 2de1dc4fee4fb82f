/** The stage: a picture of a key with its holder, lease, queue and protected resource, drawn for a projector. */
@NullMarked
package io.ticketing.app.ui.stage;

import org.jspecify.annotations.NullMarked;
