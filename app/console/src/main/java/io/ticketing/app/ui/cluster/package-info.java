/** The Cluster room: nodes and grants over time, the faults of local nodes, and the tabs of nodes and drills. */
@NullMarked
package io.ticketing.app.ui.cluster;

import org.jspecify.annotations.NullMarked;
