package io.ticketing.app.console.pages.start;

import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.Profiles;
import java.util.Comparator;
import java.util.List;

/** The order of saved servers on the start page and in the palette. It does not change with use. */
public final class ServerOrder {
    private ServerOrder() {}

    /** Returns the servers by folder and then by name. Servers without a folder come first. */
    public static List<Profile> of(Profiles saved) {
        return saved.all().stream()
                .sorted(Comparator.comparing(Profile::folder, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(Profile::name, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(Profile::id))
                .toList();
    }
}
