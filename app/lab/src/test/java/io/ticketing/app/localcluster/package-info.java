@NullMarked
package io.ticketing.app.localcluster;

import org.jspecify.annotations.NullMarked;
