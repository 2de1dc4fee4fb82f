/** Simulated clients for the demo and the sandbox server: realistic lock traffic, and scripted incidents. */
@NullMarked
package io.ticketing.app.drills.demo;

import org.jspecify.annotations.NullMarked;
