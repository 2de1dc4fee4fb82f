/** The command {@code monitor}, which passes the diagnosis on to Prometheus and to a log. It adds no rules of its own. */
@NullMarked
package io.ticketing.app.cli.inspect.monitor;

import org.jspecify.annotations.NullMarked;
