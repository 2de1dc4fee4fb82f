/** Plays incidents and their healthy look-alikes on the real lock table in virtual time, and examines the diagnosis on them. */
@NullMarked
package io.ticketing.app.diagnosis.generator;

import org.jspecify.annotations.NullMarked;
