/** Links between programs of this machine that can be cut and healed: a network to break, without a right to break the real one. */
@NullMarked
package io.ticketing.app.network;

import org.jspecify.annotations.NullMarked;
