/** Identifies and names the clients that request keys, with their owners and connections. */
@NullMarked
package io.ticketing.app.insight.client;

import org.jspecify.annotations.NullMarked;
