/** The reports of a drill as text, HTML, JSON and JUnit XML. */
@NullMarked
package io.ticketing.app.drills.reports;

import org.jspecify.annotations.NullMarked;
