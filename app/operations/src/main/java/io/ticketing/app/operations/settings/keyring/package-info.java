/**
 * Stores tokens in the system's keyring or in a file that is encrypted with a passphrase. Any call may block while the
 * user enters a password, so never use this package on the JavaFX thread.
 */
@NullMarked
package io.ticketing.app.operations.settings.keyring;

import org.jspecify.annotations.NullMarked;
