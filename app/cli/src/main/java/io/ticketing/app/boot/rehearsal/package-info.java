/**
 * Training runs that exercise the program during the build, so that the JVM can cache its classes and method profiles.
 */
@NullMarked
package io.ticketing.app.boot.rehearsal;

import org.jspecify.annotations.NullMarked;
