/** Who asks for keys: clients, their owners and connections, and their names. */
@NullMarked
package io.ticketing.app.insight.client;

import org.jspecify.annotations.NullMarked;
