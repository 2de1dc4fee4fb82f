/** The libraries as their users see them, against a real server. */
@NullMarked
package io.ticketing.integrations;

import org.jspecify.annotations.NullMarked;
