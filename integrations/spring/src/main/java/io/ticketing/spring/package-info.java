/** A Spring Integration lock registry that keeps its locks in Ticketing. */
@NullMarked
package io.ticketing.spring;

import org.jspecify.annotations.NullMarked;
