@NullMarked
package io.ticketing.app.archive;

import org.jspecify.annotations.NullMarked;
