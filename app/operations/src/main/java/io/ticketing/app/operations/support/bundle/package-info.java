/**
 * Collects information for troubleshooting into a support bundle, with secrets removed. See
 * {@code docs/troubleshooting.md}.
 */
@NullMarked
package io.ticketing.app.operations.support.bundle;

import org.jspecify.annotations.NullMarked;
