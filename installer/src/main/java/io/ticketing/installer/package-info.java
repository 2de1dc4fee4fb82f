/**
 * Build tools that generate the contents of packages, such as the man page, completions, icons and licence texts. These
 * classes are not shipped.
 */
@NullMarked
package io.ticketing.installer;

import org.jspecify.annotations.NullMarked;
