package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.state.ExplainedReleases;
import java.util.Optional;

/** Answers as another lookup does, apart from the methods that an implementation overrides. */
public interface ForwardingNames extends NameLookup {
    /** Returns the lookup that answers. */
    NameLookup shown();

    @Override
    default Optional<Service> ofKey(String key) {
        return shown().ofKey(key);
    }

    @Override
    default Optional<Service> ofAddress(String address) {
        return shown().ofAddress(address);
    }

    @Override
    default Optional<String> hostName(String address) {
        return shown().hostName(address);
    }

    @Override
    default DeclaredKeys declared() {
        return shown().declared();
    }

    @Override
    default NameTable table() {
        return shown().table();
    }

    @Override
    default ExplainedReleases releases() {
        return shown().releases();
    }

    @Override
    default boolean isEmpty() {
        return shown().isEmpty();
    }

    @Override
    default boolean isOwn(String address) {
        return shown().isOwn(address);
    }

    @Override
    default boolean isForOthers() {
        return shown().isForOthers();
    }
}
