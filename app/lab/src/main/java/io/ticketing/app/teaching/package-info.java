/** What learners are shown of a lock table: who stands where on the stage, and the code of its clients. */
@NullMarked
package io.ticketing.app.teaching;

import org.jspecify.annotations.NullMarked;
