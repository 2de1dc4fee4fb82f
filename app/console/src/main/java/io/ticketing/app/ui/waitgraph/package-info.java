/** Who waits for whom, where that goes in a circle, and whether queues are served in their order. */
@NullMarked
package io.ticketing.app.ui.waitgraph;

import org.jspecify.annotations.NullMarked;
