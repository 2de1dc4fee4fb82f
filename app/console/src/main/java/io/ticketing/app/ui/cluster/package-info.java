/** The Cluster view: nodes and grants over time, fault buttons for local nodes, and the tabs for nodes and drills. */
@NullMarked
package io.ticketing.app.ui.cluster;

import org.jspecify.annotations.NullMarked;
