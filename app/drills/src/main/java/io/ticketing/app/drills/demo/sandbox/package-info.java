/** Lock servers that run inside this process: the sandbox server for experiments, and the classroom server. */
@NullMarked
package io.ticketing.app.drills.demo.sandbox;

import org.jspecify.annotations.NullMarked;
