/** Remembers the nodes of saved clusters, and finds such a cluster while its saved addresses do not answer. */
@NullMarked
package io.ticketing.app.operations.settings.discovery;

import org.jspecify.annotations.NullMarked;
