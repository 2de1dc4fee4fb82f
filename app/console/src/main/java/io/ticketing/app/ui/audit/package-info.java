/** The view of the audit file, which lists what operators did on this machine and with which outcome. */
@NullMarked
package io.ticketing.app.ui.audit;

import org.jspecify.annotations.NullMarked;
