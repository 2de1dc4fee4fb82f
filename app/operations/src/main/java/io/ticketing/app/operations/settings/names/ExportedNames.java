package io.ticketing.app.operations.settings.names;

/** The names for a file that other people read. Nobody is "you" there, so the console is named like any other client. */
public record ExportedNames(NameLookup shown) implements ForwardingNames {

    @Override
    public boolean isOwn(String address) {
        return false;
    }

    @Override
    public boolean isForOthers() {
        return true;
    }
}
