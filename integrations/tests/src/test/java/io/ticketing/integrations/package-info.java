/** Tests the libraries against a real server, through the API that applications use. */
@NullMarked
package io.ticketing.integrations;

import org.jspecify.annotations.NullMarked;
