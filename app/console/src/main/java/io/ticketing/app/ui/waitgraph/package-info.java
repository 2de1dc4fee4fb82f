/** Shows who waits for whom, which waits form cycles, and whether queues are served in order. */
@NullMarked
package io.ticketing.app.ui.waitgraph;

import org.jspecify.annotations.NullMarked;
