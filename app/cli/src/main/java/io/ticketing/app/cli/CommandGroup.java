package io.ticketing.app.cli;

/** A command that only leads to others. */
abstract class CommandGroup extends CommandPart implements Runnable {
    @Override
    public final void run() {
        throw wrong("Name a command; --help lists them.");
    }
}
