package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.state.ExplainedReleases;
import java.util.Optional;

/** The names for a file that other people read. Nobody is "you" there, so the console is named like any other client. */
public record ExportedNames(NameLookup shown) implements NameLookup {
    @Override
    public Optional<Service> ofKey(String key) {
        return shown.ofKey(key);
    }

    @Override
    public Optional<Service> ofAddress(String address) {
        return shown.ofAddress(address);
    }

    @Override
    public Optional<String> hostName(String address) {
        return shown.hostName(address);
    }

    @Override
    public DeclaredKeys declared() {
        return shown.declared();
    }

    @Override
    public ExplainedReleases releases() {
        return shown.releases();
    }

    @Override
    public boolean isEmpty() {
        return shown.isEmpty();
    }

    @Override
    public boolean isForOthers() {
        return true;
    }
}
