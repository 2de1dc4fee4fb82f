package io.ticketing.app.cli.inspect.record;

import io.ticketing.app.console.views.overview.OverviewWords;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What one surface says about one incident, read back from its words.
 *
 * @param state empty if the surface does not name it
 * @param causes empty if the surface does not list them
 * @param words what the statement was read from
 */
record Statement(
        String subject,
        String state,
        Moment since,
        Moment last,
        long failed,
        boolean admitsGap,
        Optional<List<Cause>> causes,
        String words) {
    private static final String TIME = "(" + Moment.PATTERN + ")";
    private static final Pattern FAILED = Pattern.compile("([\\d,]+) (?:requests? )?(?:has |have )?failed\\.");
    private static final Pattern TOTAL =
            Pattern.compile("((?:Requests (?:have )?waited|[\\d,]+ requests? failed)[^:]*?)" + " That counts from "
                    + TIME + " to " + TIME + "(, except for)?");
    private static final Pattern BLOCK =
            Pattern.compile("(?m)^(OPEN|MENDED|QUIET|ENDED|UNKNOWN)  .*  (\\S.*)\\R((?:  .*\\R)+)");
    private static final Pattern CAUSE =
            Pattern.compile("([^,]+), (?:since |last from )?" + TIME + "(?: to " + TIME + ")?\\..*");

    /** One cause. The only cause of an incident has no count of its own. */
    record Cause(String title, Moment since, Optional<Moment> until, Optional<Long> failed, String words) {
        static Cause of(String words) {
            Matcher cause = CAUSE.matcher(words);
            if (!cause.matches()) {
                throw new AssertionError("This is no cause: " + words);
            }
            return new Cause(
                    cause.group(1),
                    Moment.of(cause.group(2)),
                    Optional.ofNullable(cause.group(3)).map(Moment::of),
                    failedIn(words),
                    words);
        }

        @Override
        public String toString() {
            return words.startsWith(title) ? words : "%s, %s to %s, %s failed".formatted(title, since, until, failed);
        }

        static Cause of(JsonNode cause) {
            String summary = cause.get("summary").asString();
            return new Cause(
                    cause.get("kind").asString().replace('-', ' '),
                    Moment.of(cause.get("since").asString()),
                    Optional.ofNullable(cause.get("until")).map(until -> Moment.of(until.asString())),
                    Optional.of(failedIn(summary).orElse(0L)),
                    summary);
        }
    }

    @Override
    public String toString() {
        return "%s %s, %s to %s, %d failed, %s"
                .formatted(
                        subject,
                        state,
                        since,
                        last,
                        failed,
                        causes.map(List::toString).orElse(""));
    }

    private static Optional<Long> failedIn(String words) {
        return FAILED.matcher(words).results().findFirst().map(found -> number(found.group(1)));
    }

    static long number(String text) {
        return text.isEmpty() ? 0 : Long.parseLong(text.replace(",", ""));
    }

    /** Reads the sentences that give the totals and their time. */
    static Statement ofTotal(String subject, String state, String words, Optional<List<Cause>> causes) {
        MatchResult total = TOTAL.matcher(words)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("This has no total: " + words));
        return new Statement(
                subject,
                state,
                Moment.of(total.group(2)),
                Moment.of(total.group(3)),
                failedIn(total.group(1)).orElse(0L),
                total.group(4) != null,
                causes,
                words);
    }

    static Stream<Statement> ofTerminal(String text) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> !block.group(2).equals("the service"))
                .map(block -> {
                    String words = block.group(3).replaceAll("\\s+", " ").strip();
                    List<Cause> causes = Stream.of(words.split("Cause(?: \\d+)?: "))
                            .skip(1)
                            .map(Cause::of)
                            .toList();
                    return ofTotal(block.group(2), block.group(1).toLowerCase(Locale.ROOT), words, Optional.of(causes));
                });
    }

    static Statement ofJson(JsonNode incident) {
        return new Statement(
                incident.get("subject").asString(),
                incident.path("state").asString("").replace("quiet", "mended"),
                Moment.of(incident.get("since").asString()),
                Moment.of(incident.get("lastSeen").asString()),
                incident.get("failed").asLong(),
                incident.path("unobservedMillis").asLong(1) > 0,
                Optional.ofNullable(incident.get("causes"))
                        .map(causes -> causes.valueStream().map(Cause::of).toList()),
                incident.toString());
    }

    /** The figures of a card and a row have no place for the time that was not observed. */
    static Statement of(OverviewWords.Entry entry) {
        List<Cause> causes = entry.causes().stream()
                .map(cause -> Cause.of("%s, %s. %s %s %s"
                        .formatted(
                                cause.title(),
                                cause.period(),
                                cause.lead().plain(),
                                cause.cost(),
                                String.join(" ", cause.outcome()))))
                .toList();
        return new Statement(
                entry.subject(),
                entry.state(),
                Moment.of(entry.began()),
                Moment.of(entry.last()),
                number(entry.figures().getOrDefault("Failed", "")),
                true,
                Optional.of(causes),
                entry.figures() + " " + causes.stream().map(Cause::words).toList());
    }
}
