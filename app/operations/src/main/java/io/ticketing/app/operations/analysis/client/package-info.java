/** Identifies and names the clients that request keys, from their connections and the owner ids in their requests. */
@NullMarked
package io.ticketing.app.operations.analysis.client;

import org.jspecify.annotations.NullMarked;
