/** Shows who waits for whom, which waits form cycles, and whether queues are served in order. */
@NullMarked
package io.ticketing.app.console.views.blocking.waitgraph;

import org.jspecify.annotations.NullMarked;
