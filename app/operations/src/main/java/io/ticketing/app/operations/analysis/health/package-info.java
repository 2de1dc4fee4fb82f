/** What each node reports about itself, what of that needs a look, and what differs between the nodes. */
@NullMarked
package io.ticketing.app.operations.analysis.health;

import org.jspecify.annotations.NullMarked;
