/** A cluster of processes on this machine: for trying things out, for drills, for tests. */
@NullMarked
package io.ticketing.app.localcluster;

import org.jspecify.annotations.NullMarked;
