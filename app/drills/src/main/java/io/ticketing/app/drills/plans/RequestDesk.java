package io.ticketing.app.drills.plans;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The console through which a plan's requests are sent, as if its operator had typed them. Any thread may use the parts.
 *
 * @param owners makes up the owners of acquires
 */
public record RequestDesk(Supplier<ConsoleState> state, Consumer<Intent> intents, LongSupplier owners) {}
