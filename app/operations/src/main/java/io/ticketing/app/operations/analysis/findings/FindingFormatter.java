package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.ServiceLevel;
import io.ticketing.app.operations.analysis.alarms.AlarmFormatter;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Formats findings in the current language. Keys and addresses are escaped and shown with their configured names. This
 * class is thread-safe.
 */
public final class FindingFormatter {
    private static final int MAX_NAMED = 3;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final MathContext ROUND_NUMBERS = new MathContext(2);

    private final Texts texts = Texts.forPackageOf(FindingFormatter.class);
    private final NameLookup lookup;
    private final ClockMapping now;
    private final BiFunction<Subject, String, String> linking;
    private final boolean isBesideFigures;

    /**
     * Creates a formatter.
     *
     * @param now the instant being displayed, which is used to convert monotonic times to times of day
     */
    public FindingFormatter(NameLookup lookup, ClockMapping now) {
        this(lookup, now, (_, name) -> name, false);
    }

    private FindingFormatter(
            NameLookup lookup, ClockMapping now, BiFunction<Subject, String, String> linking, boolean isBesideFigures) {
        this.lookup = lookup;
        this.now = now;
        this.linking = linking;
        this.isBesideFigures = isBesideFigures;
    }

    /** Returns a formatter whose sentences leave out the ages, countdowns and figures that stand beside them on the screen.
     * A file for other readers keeps them. */
    public FindingFormatter besideFigures() {
        return new FindingFormatter(lookup, now, linking, true);
    }

    /** Returns a heading of one to three words, such as "Hot key". */
    public String title(Finding finding) {
        String name = forReader("title." + finding.kind().id());
        boolean isNotice = finding.severity() == Severity.NOTICE && texts.has(name + ".notice");
        return texts.text(finding.variant().map(Variant::title).orElse(isNotice ? name + ".notice" : name));
    }

    /** Returns the escaped subject of a finding, with spaces in a list of nodes. */
    public String subject(Finding finding) {
        boolean listsNodes = finding.kind().isAboutNodes() || finding.kind() == FindingKind.SLOW_DISK;
        return KeyText.escaped(listsNodes ? finding.subject().replace(",", ", ") : finding.subject());
    }

    public String severity(Severity severity) {
        return texts.text("severity." + severity.id());
    }

    /**
     * Describes the problem, its evidence and its cost in whole sentences. If the problem has ended, the sentences
     * describe its worst moment.
     */
    public String summary(Finding finding) {
        return summary(finding, cost(finding.cost(), finding.goesOn()));
    }

    /** Does the same with other sentences about the cost, which may be empty. */
    public String summary(Finding finding, String cost) {
        List<String> sentences = new ArrayList<>(
                finding.summary().stream().map(this::formatSentence).toList());
        long beforeCost = finding.summary().stream()
                .takeWhile(sentence -> !sentence.isEnding() && !sentence.name().startsWith("recurring"))
                .count();
        sentences.add((int) beforeCost, cost);
        sentences.removeIf(String::isEmpty);
        return String.join(" ", sentences);
    }

    /** Says what a trouble has cost, or returns an empty string if it has cost nothing. */
    public String cost(Cost cost, boolean goesOn) {
        String tense = goesOn ? "" : ".past";
        String waits = cost.waitedNanos() > 0
                ? texts.text(
                        (cost.failed() > 0 ? "impact.both" : "impact.waited") + tense,
                        Formats.duration(cost.waitedNanos()),
                        cost.failed())
                : cost.failed() > 0 ? texts.text("impact.failed", cost.failed()) : "";
        return (waits + " " + (cost.refusedTries() > 0 ? texts.text("impact.tries", cost.refusedTries()) : "")).strip();
    }

    /** Returns the one sentence that says what is wrong and who causes it. */
    public String lead(Finding finding) {
        return brief(finding).lead().plain();
    }

    /** Returns one sentence that says who suffers how much, or empty if the {@link #lead} says more. */
    public Optional<String> harm(Finding finding) {
        long failed = finding.cost().failed();
        long waiting = finding.waiting();
        String sentence = failed == 0 ? "harm.waiting" : waiting == 0 ? "harm.failed" : "harm.both";
        return Optional.of(texts.text(sentence, subject(finding), waiting, failed))
                .filter(_ -> finding.severity() != Severity.CRITICAL
                        && finding.goesOn()
                        && !finding.keys().isEmpty()
                        && failed + waiting > 0);
    }

    /** Returns the summary for a reader who is in a hurry. */
    public Brief brief(Finding finding) {
        LinkedText.Builder links = new LinkedText.Builder();
        FindingFormatter linked = new FindingFormatter(lookup, now, links::link, isBesideFigures);
        return Brief.of(finding, links, linked::formatSentence, linked::formatClause);
    }

    /** Returns the sentence of the summary that says what ended the trouble, with the reason of a force release, or an empty string if that is unknown. */
    public String ending(Finding finding) {
        return finding.summary().stream()
                .filter(FindingMessage::isEnding)
                .map(this::formatSentence)
                .collect(Collectors.joining(" "));
    }

    /** Returns whether the finding's {@linkplain #ending ending} says something that these releases do not. */
    public static boolean hasOtherEnding(Finding finding, List<ExplainedRelease> releases) {
        return releases.isEmpty()
                || finding.summary().stream().anyMatch(sentence -> switch (sentence.name()) {
                    case "ending.holder", "ending.expired", "ending.restart" -> true;
                    case "ending.forced", "ending.elsewhere", "ending.released" ->
                        sentence.arguments().stream()
                                .anyMatch(by -> releases.stream().noneMatch(release -> mayBeBy(release, by)));
                    default -> false;
                });
    }

    /** An ending names a host, or the operator if the release was explained. */
    private static boolean mayBeBy(ExplainedRelease release, Object by) {
        return by instanceof Subject.OfAddress(String host)
                ? release.mayBeFrom(host)
                : release.who().equals(by);
    }

    /** Returns what the operator should do about the problem, in whole sentences. */
    public String advice(Finding finding) {
        List<Object> arguments = new ArrayList<>(finding.advice().arguments());
        if (finding.nextStep() instanceof NextStep.Release release) {
            // A recording or a report has no button that shows the keys, so the advice can name them as its last
            // argument.
            arguments.add(release.keys().stream().map(state -> state.key()).toList());
        }
        return formatSentence(new FindingMessage(finding.advice().name(), arguments));
    }

    /** Returns the {@linkplain #advice advice} with the keys and clients that it names. */
    public LinkedText linkedAdvice(Finding finding) {
        LinkedText.Builder links = new LinkedText.Builder();
        return links.build(new FindingFormatter(lookup, now, links::link, isBesideFigures).advice(finding));
    }

    /** Returns the time of the latest occurrence: "since 15:35:08" while it lasts, and otherwise "15:35:08 to 15:41:00". */
    public String period(Finding finding) {
        return texts.text(
                finding.goesOn() ? "when.since" : finding.isPaused() ? "when.paused" : "when.ended",
                time(finding.sinceNanos(), finding.kind().isEstimated()),
                time(finding.lastNanos(now.nowNanos()), finding.isEndEstimated()));
    }

    /** Formats an instant as a time of day. An estimate does not pretend to seconds. */
    public String time(long nanos, boolean isEstimated) {
        return isEstimated ? Formats.roughMoment(now.wallMillisAt(nanos), now.nowWallMillis()) : time(nanos);
    }

    /** Returns the label of the button that performs a suggested action. */
    public String step(NextStep step) {
        return switch (step) {
            case NextStep.Release release ->
                texts.text("step.release", release.keys().size());

            case NextStep.ShowKeys _ -> texts.text("step.keys");
            case NextStep.ShowTimeline _ -> texts.text("step.timeline");
            case NextStep.ShowPattern _ -> texts.text("step.pattern");
            case NextStep.ShowNodes _ -> texts.text("step.nodes");
            case NextStep.ShowEvents _ -> texts.text("step.events");
            case NextStep.CheckConnection _ -> texts.text("step.connection");
        };
    }

    /** Returns the label of a chart's metric, including the unit. */
    public String metric(EvidenceChart.Metric metric) {
        return texts.text("metric." + metric);
    }

    /**
     * Describes what was observed and for how long, or why no diagnosis is possible now. The text never claims that the
     * server is healthy.
     */
    public String scope(DiagnosisScope scope) {
        return scope(scope, true);
    }

    /** Does the same as {@link #scope}, but in whole minutes and round numbers, so that the text seldom changes. */
    public String coarseScope(DiagnosisScope scope) {
        return scope(scope, false);
    }

    /** Says only what internal errors have cost, or else the gravest gap in what was seen or served. Usually that is an empty string. */
    public String blindSpots(DiagnosisScope scope) {
        if (!scope.isLive()) {
            return scope(scope);
        }
        List<String> failures = failures(scope.failures());
        DiagnosisScope.BlindSpots blind = scope.blindSpots();
        if (!failures.isEmpty()) {
            return String.join(" ", failures);
        }
        if (scope.loading().isPresent()) {
            return loading(scope.loading().get());
        }
        // An outage is unobserved time too, so it is named unless most of that time had another cause.
        if (blind.downtimeNanos() > 0 && 2 * blind.downtimeNanos() >= scope.unobservedNanos()) {
            return texts.text("blind.downtime", downtime(blind), Formats.duration(blind.periodNanos()));
        }
        if (scope.unobservedNanos() >= SECOND) {
            return texts.text("blind.gaps", Formats.duration(scope.unobservedNanos()));
        }
        return blind.takeoverNanos().stream()
                .mapToObj(nanos -> texts.text("blind.takeover", time(nanos)))
                .findFirst()
                .orElse("");
    }

    /** Says what is missing apart from what is being loaded, for a place that shows the loading itself. */
    public String besideLoading(DiagnosisScope scope) {
        List<String> sentences = new ArrayList<>();
        if (scope.observationState() == DiagnosisScope.ObservationState.INTERRUPTED) {
            sentences.add(texts.text("scope.late", time(scope.toNanos())));
        }
        sentences.addAll(failures(scope.failures()));
        return String.join(" ", sentences);
    }

    private String loading(Loading loading) {
        return texts.text(loading.part() == Loading.Part.HISTORY ? "scope.loading" : "scope.behind", loading.share());
    }

    /** Returns a sentence for each thing that internal errors have cost the diagnosis. */
    public List<String> failures(DiagnosisScope.Failures failures) {
        List<String> sentences = new ArrayList<>();
        if (!failures.checks().isEmpty()) {
            List<String> kinds = failures.checks().stream()
                    .sorted()
                    .map(kind -> texts.text(forReader("title." + kind.id())))
                    .toList();
            sentences.add(texts.text("scope.unchecked", String.join(", ", kinds)));
        }
        failures.restartedNanos().ifPresent(nanos -> sentences.add(texts.text("scope.restarted", time(nanos))));
        return sentences;
    }

    private static String downtime(DiagnosisScope.BlindSpots blind) {
        return Formats.duration(Math.ceilDiv(blind.downtimeNanos(), SECOND) * SECOND);
    }

    private String scope(DiagnosisScope scope, boolean isExact) {
        boolean isLoading = scope.loading().isPresent();
        List<String> sentences = new ArrayList<>();
        if (scope.isLive() && scope.served().observedNanos() >= SECOND) {
            sentences.addAll(served(scope.served(), scope.blindSpots(), isExact));
        }
        sentences.add(
                switch (scope.observationState()) {
                    case NO_SERVER -> texts.text("scope.none");
                    case NOT_YET -> isLoading ? "" : texts.text("scope.waiting");
                    case INTERRUPTED ->
                        texts.text(isLoading ? "scope.late" : "scope.interrupted", time(scope.toNanos()));
                    case LIVE -> observed(scope, isExact);
                    case STOPPED -> texts.text("scope.stopped");
                });
        sentences.removeIf(String::isEmpty);
        sentences.addAll(failures(scope.failures()));
        scope.loading().map(this::loading).ifPresent(sentences::add);
        if (scope.isComplete()) {
            scope.startedNanos().ifPresent(nanos -> sentences.add(texts.text("scope.started", time(nanos))));
        }
        if (scope.isLive() && scope.unobservedNanos() >= SECOND) {
            sentences.add(texts.text("scope.gaps", Formats.duration(scope.unobservedNanos())));
        }
        return String.join(" ", sentences);
    }

    private String observed(DiagnosisScope scope, boolean isExact) {
        if (isExact) {
            String length = Formats.duration(scope.toNanos() - scope.fromNanos());
            return texts.text("scope.live", scope.events(), time(scope.fromNanos()), length);
        }
        return scope.minutes() > 1
                ? texts.text("scope.minutes", Formats.duration(Duration.ofMinutes(scope.minutes())))
                : texts.text("scope.minute");
    }

    private List<String> served(ServiceLevel level, DiagnosisScope.BlindSpots blind, boolean isExact) {
        long minuteNanos = TimeWindow.MINUTE.nanos();
        long periodNanos = blind.exist() ? blind.periodNanos() : level.observedNanos();
        long stepNanos = isExact || periodNanos < 10 * SECOND
                ? SECOND
                : periodNanos < 2 * minuteNanos ? 10 * SECOND : minuteNanos;
        String period = Formats.duration(Math.round(periodNanos / (double) stepNanos) * stepNanos);
        Function<Long, Object> count = number -> isExact || number < 100
                ? number
                : texts.text(
                        "about", new BigDecimal(number).round(ROUND_NUMBERS).longValue());
        boolean isIdle = level.grants() + level.failures() == 0;
        List<String> sentences = new ArrayList<>();
        // The requests of a client that cannot connect fail unseen.
        String outcome = blind.exist() || level.refusedConnections() > 0
                ? level.failures() == 0 ? "served.partly" : "served.partly.some"
                : isIdle ? "served.idle" : level.failures() == 0 ? "served.all" : "served.some";
        sentences.add(texts.text(outcome, period, count.apply(level.grants()), count.apply(level.failures())));
        blind.takeoverNanos().ifPresent(nanos -> sentences.add(texts.text("served.takeover", time(nanos))));
        if (blind.downtimeNanos() > 0) {
            sentences.add(texts.text("served.downtime", downtime(blind)));
        }
        if (level.grants() > level.standbyGrants()) {
            long millis = new BigDecimal(TimeUnit.NANOSECONDS.toMillis(level.waitP99Nanos()) + 1)
                    .round(new MathContext(isExact ? 2 : 1, RoundingMode.UP))
                    .longValue();
            sentences.add(texts.text(
                    level.standbyGrants() > 0 ? "served.waits.standbys" : "served.waits",
                    Formats.duration(TimeUnit.MILLISECONDS.toNanos(millis))));
        }
        if (level.refusedTries() > 0) {
            sentences.add(texts.text("served.tries", count.apply(level.refusedTries())));
        }
        if (level.refusedConnections() > 0) {
            sentences.add(texts.text("served.connections", count.apply(level.refusedConnections())));
        }
        if (level.waiting() > 0) {
            sentences.add(texts.text("served.waiting", level.waiting()));
        }
        return sentences;
    }

    /** Formats one sentence. */
    public String formatSentence(FindingMessage message) {
        return texts.text(
                forReader(message.name()),
                message.arguments().stream().map(this::formatPart).toArray());
    }

    /** A name at the start of the sentence keeps its case. */
    private String formatClause(FindingMessage message) {
        String sentence = formatSentence(message);
        return sentence.isEmpty() || texts.text(message.name()).startsWith("{")
                ? sentence
                : Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1);
    }

    private String forReader(String name) {
        if (isBesideFigures && !lookup.isForOthers() && texts.has(name + ".short")) {
            return name + ".short";
        }
        return lookup.isForOthers() && texts.has("exported." + name) ? "exported." + name : name;
    }

    private Object formatPart(Object part) {
        return switch (part) {
            case Key key -> formatPart(new Subject.OfKey(key));
            case KeyPattern pattern -> formatPart(new Subject.OfPattern(pattern));
            case ClientSnapshot snapshot when lookup.isOwn(snapshot.address()) -> texts.text("own.client");
            case ClientSnapshot snapshot ->
                linking.apply(
                        snapshot.address().isEmpty() ? snapshot.subject() : new Subject.OfAddress(snapshot.host()),
                        lookup.client(snapshot.host()));
            case Subject subject -> linking.apply(subject, SubjectNames.name(subject, lookup));
            case FindingMessage.Span span -> Formats.duration(span.nanos());
            case FindingMessage.Age age -> Formats.duration(age.nanos());
            case FindingMessage.Share share -> Formats.share(share.value());
            case FindingMessage.Time time -> time(time.nanos());
            case FindingMessage.Worst worst -> new AlarmFormatter().worst(worst.alarm());
            case FindingMessage.FirstOf some -> formatList(some.first(), some.count());
            case Occurrence occurrence -> formatOccurrence(occurrence);
            case List<?> several -> formatList(several, several.size());
            case String text -> KeyText.escaped(text);
            default -> part;
        };
    }

    private String formatOccurrence(Occurrence occurrence) {
        List<Key> keys = occurrence.keys();
        return texts.text(
                keys.isEmpty() ? "occurrence" : keys.size() == 1 ? "occurrence.key" : "occurrence.keys",
                time(occurrence.sinceNanos()),
                time(occurrence.untilNanos()),
                keys.isEmpty() ? "" : formatPart(keys.getFirst()));
    }

    /** Names the first few of {@code count} things, of which {@code all} may list only some. */
    private String formatList(List<?> all, int count) {
        List<String> some = all.stream()
                .limit(MAX_NAMED)
                .map(part -> formatPart(part).toString())
                .toList();
        if (count > MAX_NAMED) {
            return texts.text("list.more", String.join(", ", some), count - MAX_NAMED);
        }
        return some.size() < 2
                ? String.join("", some)
                : texts.text("list", String.join(", ", some.subList(0, some.size() - 1)), some.getLast());
    }

    private String time(long nanos) {
        return Formats.moment(now.wallMillisAt(nanos), now.nowWallMillis());
    }
}
