package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ClientAddress;
import java.util.Optional;
import java.util.stream.Stream;

/** The texts in which a filter searches for a pattern or a client. */
public final class SearchTexts {
    private SearchTexts() {}

    /** Returns the pattern, its use, and its service and team. */
    public static Stream<String> ofPattern(PatternSummary row, NameLookup lookup) {
        return Stream.concat(Stream.of(new UseFormatter().name(row.profile())), ofPattern(row.pattern(), lookup));
    }

    /** Returns the pattern, and its service and team. */
    public static Stream<String> ofPattern(KeyPattern pattern, NameLookup lookup) {
        return Stream.concat(
                Stream.of(pattern.text(), PatternColumns.ALL.name(pattern)), ofService(lookup.ofKey(pattern.text())));
    }

    /** Returns the client's address, the name under which it is shown, and its service and team. */
    public static Stream<String> ofHost(String host, NameLookup lookup) {
        return Stream.concat(
                Stream.of(ClientAddress.withoutName(host), lookup.client(host)), ofService(lookup.ofAddress(host)));
    }

    private static Stream<String> ofService(Optional<Service> service) {
        return service.stream().flatMap(known -> Stream.of(known.name(), known.team()));
    }
}
