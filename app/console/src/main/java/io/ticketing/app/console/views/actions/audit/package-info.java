/** The view of the audit file, which lists what operators did on this machine and with which outcome. */
@NullMarked
package io.ticketing.app.console.views.actions.audit;

import org.jspecify.annotations.NullMarked;
