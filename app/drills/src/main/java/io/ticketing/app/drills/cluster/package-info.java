/** Runs a cluster as processes on this machine, for experiments, drills and tests. */
@NullMarked
package io.ticketing.app.drills.cluster;

import org.jspecify.annotations.NullMarked;
