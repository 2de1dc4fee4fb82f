/** Books every request in the account, and charges each wait and failure to the hold that stood in its way. */
@NullMarked
package io.ticketing.app.operations.analysis.attribution;

import org.jspecify.annotations.NullMarked;
