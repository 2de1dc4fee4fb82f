@NullMarked
package io.ticketing.app.interop;

import org.jspecify.annotations.NullMarked;
