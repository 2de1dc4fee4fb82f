/** Puts together what somebody needs to help, without secrets. Source: {@code docs/troubleshooting.md}, getting help. */
@NullMarked
package io.ticketing.app.support;

import org.jspecify.annotations.NullMarked;
