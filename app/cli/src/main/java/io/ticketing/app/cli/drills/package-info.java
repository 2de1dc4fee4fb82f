/** The commands that start a local cluster, inject faults and check the outcome. */
@NullMarked
package io.ticketing.app.cli.drills;

import org.jspecify.annotations.NullMarked;
