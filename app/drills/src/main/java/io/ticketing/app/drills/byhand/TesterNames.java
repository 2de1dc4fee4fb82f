package io.ticketing.app.drills.byhand;

import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Knows only which connections are the tester's. A test's page goes to readers who have other tables of names. */
record TesterNames(Set<String> own) implements NameLookup {
    static TesterNames of(TestRecord test) {
        return new TesterNames(test.requests().stream()
                .flatMap(entry -> entry.attempts().stream())
                .map(attempt -> attempt.sender().address())
                .filter(address -> !address.isEmpty())
                .collect(Collectors.toSet()));
    }

    @Override
    public boolean isOwn(String address) {
        return own.contains(address);
    }

    @Override
    public Optional<Service> ofKey(String key) {
        return Optional.empty();
    }

    @Override
    public Optional<Service> ofAddress(String address) {
        return Optional.empty();
    }

    @Override
    public Optional<String> hostName(String address) {
        return Optional.empty();
    }

    @Override
    public DeclaredKeys declared() {
        return NameTable.EMPTY.declared();
    }

    @Override
    public boolean isEmpty() {
        return true;
    }
}
