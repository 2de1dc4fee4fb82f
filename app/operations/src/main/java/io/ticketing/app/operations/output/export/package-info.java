/**
 * Exports tables as CSV and JSON Lines, and charts as pictures. A file is either written completely or left unchanged.
 * This package does not depend on the user interface.
 */
@NullMarked
package io.ticketing.app.operations.output.export;

import org.jspecify.annotations.NullMarked;
