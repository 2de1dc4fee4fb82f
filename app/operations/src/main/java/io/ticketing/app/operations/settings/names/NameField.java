package io.ticketing.app.operations.settings.names;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of a name table, with the headings that users write for them. */
public enum NameField {
    PREFIX(
            "(key|schlüssel)?(prefix|präfix)(es)?|keys?|schlüssel",
            "(lock|sperr)?(key|schlüssel)?(name)?(prefix|präfix|praefix)(es?)?|lock(key|name)s?|keypatterns?",
            NameRow::prefix),
    ADDRESSES(
            "(client|ip)?(add?ress(es?|en)?)(range)?|ips?|(ip)?range|cidr|network|subnet",
            "(client|source)?(ip)?(add?ress(es?|en)?|ips?|cidrs?|networks?|subnets?|(sub)?netze?)(ranges?|bereiche?)?",
            NameRow::addresses),
    SERVICE(
            "service(name)?|dienst",
            "services|dienst(e|name)|application(name)?|anwendung",
            row -> row.service().name()),
    TEAM(
            "team",
            "teams|teamname|(owner|owning|responsible)team",
            row -> row.service().team()),
    CONTACT(
            "contact|kontakt",
            "contact(s|person|details|info)|kontakt(e|person)|oncall(contact)?|ansprechpartner(in)?",
            row -> row.service().contact()),
    RUNBOOK(
            "runbook(link|url)?",
            "(run|play)books?(links?|urls?)?",
            row -> row.service().runbook()),
    PATTERN(
            "pattern|muster",
            "patterns|patternorkey|keyorpattern|(exact|single)keys?|schlüsselmuster|musteroderschlüssel",
            NameRow::pattern),
    USE(
            "use|verwendung",
            "(key|lock)?(uses?|usage)|used(as|for)|nutzung",
            row -> row.expectation().use().map(KeyUse::id).orElse("")),
    LONGEST_HOLD(
            "longest(normal)?hold",
            "(longest|max|maximum)?(normal|expected)?hold(time|duration)?(seconds)?|(längste|maximale|max)?(normale)?halte(zeit|dauer)",
            row -> row.expectation().longestHold().map(ExpectationText::written).orElse(""));

    private static final Pattern NO_LETTER = Pattern.compile("\\P{L}");
    private static final Pattern REMARK = Pattern.compile("\\([^()]*\\)");

    /** Each entry of a YAML file repeats its headings, which are mostly these. */
    private static final Map<String, NameField> BY_ID =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(NameField::id, field -> field));

    private final Pattern headings;
    private final Pattern synonyms;

    @SuppressWarnings("ImmutableEnumChecker") // The functions are stateless getters.
    private final Function<NameRow, String> value;

    NameField(String headings, String synonyms, Function<NameRow, String> value) {
        this.headings = Pattern.compile(headings);
        this.synonyms = Pattern.compile(headings + "|" + synonyms);
        this.value = value;
    }

    /**
     * Returns the field that a heading refers to. Only the heading's letters are compared, ignoring case and any remark
     * in parentheses.
     */
    static Optional<NameField> ofHeading(String heading) {
        if (BY_ID.containsKey(heading)) {
            return Optional.of(BY_ID.get(heading));
        }
        String whole = letters(heading);
        String withoutRemark = letters(REMARK.matcher(heading).replaceAll(""));
        return Stream.of(values())
                .filter(field -> field.headings.matcher(whole).matches()
                        || field.synonyms.matcher(withoutRemark).matches())
                .findFirst();
    }

    /**
     * Returns whether this is the field's main heading rather than a synonym. If a table has both "Service" and
     * "Application", the main heading "Service" is used.
     */
    boolean hasMainHeading(String heading) {
        return headings.matcher(letters(heading)).matches();
    }

    private static String letters(String heading) {
        return NO_LETTER.matcher(heading.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** Returns the heading that is written to files. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether the column serves to declare what is normal for keys, rather than to name a service. */
    public boolean isOfDeclaration() {
        return this == PATTERN || this == USE || this == LONGEST_HOLD;
    }

    /** Returns a row's value in this column. */
    public String of(NameRow row) {
        return value.apply(row);
    }

    /**
     * Returns a row's value in this column, escaped for a file or an input field, so that {@link NameRow#read} restores
     * it exactly.
     */
    public String escapedValue(NameRow row) {
        if (this != PREFIX) {
            return this == PATTERN ? PatternText.escape(of(row)) : of(row);
        }
        String prefix = PrefixText.escape(of(row));
        boolean looksLikeKey = !prefix.isEmpty() && !row.expectation().isEmpty() && !PrefixText.isOpenEnded(prefix);
        return looksLikeKey ? prefix + "*" : prefix;
    }
}
