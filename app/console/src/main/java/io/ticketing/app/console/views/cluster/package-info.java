/**
 * The Cluster view: nodes and grants over time, buttons that inject faults into local nodes, and the tabs for nodes and
 * for drills.
 */
@NullMarked
package io.ticketing.app.console.views.cluster;

import org.jspecify.annotations.NullMarked;
