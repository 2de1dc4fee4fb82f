package io.ticketing.app.diagnosis;

import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.client.Party;
import io.ticketing.app.insight.pattern.KeyPattern;
import io.ticketing.app.names.Names;
import io.ticketing.app.threshold.AlarmWords;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Formats findings in the current language. Keys and addresses are escaped and shown with their configured names. This
 * class is thread-safe.
 */
public final class FindingWords {
    private static final int MAX_NAMED = 3;
    private static final long UNAMBIGUOUS_NANOS = TimeUnit.HOURS.toNanos(12);

    private final Texts texts = Texts.beside(FindingWords.class);
    private final Names names;
    private final Instants now;

    /**
     * Creates a formatter.
     *
     * @param now the instant being displayed, which is used to convert monotonic times to times of day
     */
    public FindingWords(Names names, Instants now) {
        this.names = names;
        this.now = now;
    }

    /** Returns a heading of one to three words, such as "Hot key". */
    public String title(Finding finding) {
        boolean isNearMiss = finding.kind() == FindingKind.LEASE_OVERRUN && finding.severity() == Severity.NOTICE;
        return texts.text(
                isNearMiss ? "title.tight-lease" : "title." + finding.kind().id());
    }

    public String severity(Severity severity) {
        return texts.text("severity." + severity.id());
    }

    /**
     * Returns the problem and its evidence in whole sentences. For an ended finding, the sentences describe its last
     * moment.
     */
    public String summary(Finding finding) {
        return finding.summary().stream().map(this::say).collect(Collectors.joining(" "));
    }

    /** Returns what to do, in whole sentences. */
    public String advice(Finding finding) {
        return say(finding.advice());
    }

    /** Returns "since 15:35:08", or "15:35:08 to 15:41:00" for a finding that has ended. */
    public String when(Finding finding) {
        return finding.stands()
                ? texts.text("when.since", time(finding.sinceNanos()))
                : texts.text(
                        "when.ended",
                        time(finding.sinceNanos()),
                        time(finding.untilNanos().getAsLong()));
    }

    /** Returns the label of the button for a next step. */
    public String step(NextStep step) {
        return switch (step) {
            case NextStep.Release release ->
                texts.text("step.release", release.keys().size());
            case NextStep.ShowKeys _ -> texts.text("step.keys");
            case NextStep.ShowTimeLine _ -> texts.text("step.timeline");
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
    public String scope(Scope scope) {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                switch (scope.sight()) {
                    case NO_SERVER -> texts.text("scope.none");
                    case NOT_YET -> texts.text("scope.waiting");
                    case INTERRUPTED -> texts.text("scope.interrupted", time(scope.heardNanos()));
                    case LIVE ->
                        texts.text(
                                "scope.live",
                                scope.events(),
                                time(scope.fromNanos()),
                                span(scope.heardNanos() - scope.fromNanos()));
                });
        if (scope.sight() == Scope.Sight.LIVE) {
            if (scope.isLoadingHistory()) {
                sentences.add(texts.text("scope.loading"));
            } else if (scope.startedNanos().isPresent()) {
                sentences.add(texts.text("scope.started"));
            }
            if (scope.unobservedNanos() >= Check.SECOND) {
                sentences.add(texts.text("scope.gaps", span(scope.unobservedNanos())));
            }
        }
        return String.join(" ", sentences);
    }

    private String say(Sentence sentence) {
        return texts.text(
                sentence.name(), sentence.parts().stream().map(this::written).toArray());
    }

    private Object written(Object part) {
        return switch (part) {
            case Key key -> names.key(key);
            case KeyPattern pattern -> pattern.shown();
            case Party party -> names.client(party.host());
            case Sentence.Span span -> span(span.nanos());
            case Sentence.Time time -> time(time.nanos());
            case Sentence.Worst worst -> new AlarmWords().worst(worst.alarm());
            case List<?> several -> listed(several);
            case String text -> KeyText.escaped(text);
            default -> part;
        };
    }

    private String listed(List<?> all) {
        List<String> some = all.stream()
                .limit(MAX_NAMED)
                .map(part -> written(part).toString())
                .toList();
        if (all.size() > MAX_NAMED) {
            return texts.text("list.more", String.join(", ", some), all.size() - MAX_NAMED);
        }
        return some.size() < 2
                ? String.join("", some)
                : texts.text("list", String.join(", ", some.subList(0, some.size() - 1)), some.getLast());
    }

    /**
     * Formats a duration without trailing zeros, which read badly in a sentence: "5.0 s" becomes "5 s" and "4 min 00 s"
     * becomes "4 min".
     */
    private static String span(long nanos) {
        return Formats.duration(nanos).replaceFirst("[.,]0+ (m?s)$", " $1").replaceFirst(" 00 (s|min)$", "");
    }

    private String time(long nanos) {
        long millis = now.wallMillisAt(nanos);
        return now.nowNanos() - nanos < UNAMBIGUOUS_NANOS
                ? Formats.clockTime(millis)
                : Formats.dateTime(Instant.ofEpochMilli(millis));
    }
}
