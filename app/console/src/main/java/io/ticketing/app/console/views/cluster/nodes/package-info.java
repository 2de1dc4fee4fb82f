/** Shows which node leads, how far the others lag, and which nodes led before. */
@NullMarked
package io.ticketing.app.console.views.cluster.nodes;

import org.jspecify.annotations.NullMarked;
