/** Infers what keys are used for, and how long they are usually held. */
@NullMarked
package io.ticketing.app.operations.analysis.usage;

import org.jspecify.annotations.NullMarked;
