/** Ticketing as a lock registry of Spring Integration. */
@NullMarked
package io.ticketing.spring;

import org.jspecify.annotations.NullMarked;
