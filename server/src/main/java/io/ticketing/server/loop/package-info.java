/** The single-threaded lock loop that all server modes share: connections, reply routing and watchers. */
@NullMarked
package io.ticketing.server.loop;

import org.jspecify.annotations.NullMarked;
