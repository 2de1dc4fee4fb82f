/** TCP proxies that can be cut, delayed and healed. They simulate network faults on one machine without administrator rights. */
@NullMarked
package io.ticketing.app.drills.cluster.network;

import org.jspecify.annotations.NullMarked;
