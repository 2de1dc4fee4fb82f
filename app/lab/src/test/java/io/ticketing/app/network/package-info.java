@NullMarked
package io.ticketing.app.network;

import org.jspecify.annotations.NullMarked;
