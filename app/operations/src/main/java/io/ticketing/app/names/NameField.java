package io.ticketing.app.names;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The columns of a table of names, with the headings that people give them. */
public enum NameField {
    PREFIX("(key|schlüssel)?(prefix|präfix)(es)?|keys?|schlüssel", NameRow::prefix),
    ADDRESSES("(client|ip)?(add?ress(es?|en)?)(range)?|ips?|(ip)?range|cidr|network|subnet", NameRow::addresses),
    SERVICE("service(name)?|dienst", row -> row.service().name()),
    TEAM("team", row -> row.service().team()),
    CONTACT("contact|kontakt", row -> row.service().contact()),
    RUNBOOK("runbook(link|url)?", row -> row.service().runbook());

    private final String headings;

    @SuppressWarnings("ImmutableEnumChecker") // Getters have no state.
    private final Function<NameRow, String> value;

    NameField(String headings, Function<NameRow, String> value) {
        this.headings = headings;
        this.value = value;
    }

    /** Only the letters of a heading count, in any case. */
    static Optional<NameField> headed(String heading) {
        String letters = heading.toLowerCase(Locale.ROOT).replaceAll("\\P{L}", "");
        return Stream.of(values())
                .filter(field -> letters.matches(field.headings))
                .findFirst();
    }

    /** The heading that is written. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What a row has in this column. */
    public String of(NameRow row) {
        return value.apply(row);
    }
}
