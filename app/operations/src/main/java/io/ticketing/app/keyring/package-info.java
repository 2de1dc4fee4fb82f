/** Where tokens are kept: in the key ring of the system, or in a file under a passphrase. Everything here may wait for people; never on the JavaFX thread. */
@NullMarked
package io.ticketing.app.keyring;

import org.jspecify.annotations.NullMarked;
