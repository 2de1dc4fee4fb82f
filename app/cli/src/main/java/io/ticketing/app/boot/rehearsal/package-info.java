/**
 * Training runs that exercise the program, so that the JVM can cache its classes and method profiles.
 */
@NullMarked
package io.ticketing.app.boot.rehearsal;

import org.jspecify.annotations.NullMarked;
