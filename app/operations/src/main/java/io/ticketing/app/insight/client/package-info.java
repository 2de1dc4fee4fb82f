/** Identifies and names the clients that request keys, from their connections and the owner ids in their requests. */
@NullMarked
package io.ticketing.app.insight.client;

import org.jspecify.annotations.NullMarked;
