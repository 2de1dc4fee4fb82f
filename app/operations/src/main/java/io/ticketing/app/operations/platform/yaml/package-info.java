/** Strict reading of YAML files, with the line of each error. */
@NullMarked
package io.ticketing.app.operations.platform.yaml;

import org.jspecify.annotations.NullMarked;
