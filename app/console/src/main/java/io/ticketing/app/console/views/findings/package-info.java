/** What all views share to tell the same story about a finding. */
@NullMarked
package io.ticketing.app.console.views.findings;

import org.jspecify.annotations.NullMarked;
