package io.ticketing.app.ui.timeline;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.client.SubjectNames;
import io.ticketing.app.insight.locks.LockSpan;
import io.ticketing.app.insight.series.Gap;
import io.ticketing.app.insight.timeline.TimelineSnapshot;
import io.ticketing.app.insight.timeline.WallClockJump;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.names.NamedFields;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the texts of a timeline: its bars (holds and waits), the periods that were not observed, and its time range.
 */
final class TimelineFormatter {
    private static final int LAST_DIGITS = 4;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final Texts texts;
    private final NameLookup lookup;

    TimelineFormatter(Texts texts, NameLookup lookup) {
        this.lookup = lookup;
        this.texts = texts;
    }

    /**
     * Returns the possible labels of a bar, longest first. A shortened token keeps its last digits, because those are
     * the ones that differ.
     */
    List<String> labels(LockSpan span) {
        String owner = Formats.shortOwner(span.owner());
        String client = lookup.client(span.address()) + " " + owner;
        if (span.kind() != LockSpan.Kind.HOLD) {
            return List.of(client, owner);
        }
        String token = Formats.unsigned(span.fencingToken());
        String end = token.length() > LAST_DIGITS ? "…" + token.substring(token.length() - LAST_DIGITS) : token;
        return List.of(token + "  " + client, token + " " + owner, token, end);
    }

    /** Returns the symbol for the end of a bar, which shows the outcome without relying on color. */
    String sign(LockSpan.SpanOutcome outcome) {
        return switch (outcome) {
            case LASTS -> "";
            case RELEASED -> "R";
            case FORCED -> "F";
            case RELEASED_ELSEWHERE -> "R*";
            case EXPIRED -> "✕";
            case RETURNED -> "↩";
            case GRANTED -> "↑";
            case TIMED_OUT -> "T";
            case DROPPED -> "⊘";
            case NOT_SEEN -> "?";
        };
    }

    /** Describes a bar (a hold or a wait) in full, with exact times. */
    String exact(LockSpan span, TimelineViewModel model) {
        long end = Lanes.end(span, model.nowNanos());
        String owner = texts.text("owner", Formats.unsigned(span.owner()));
        return String.join(
                "  ",
                texts.text("kind." + span.kind()),
                span.keys().stream().map(lookup::key).collect(Collectors.joining(" + ")),
                span.fencingToken() == 0
                        ? owner
                        : String.join("  ", texts.text("token", Formats.unsigned(span.fencingToken())), owner),
                lookup.client(span.address()),
                texts.text(
                        span.beginSeen() ? "times" : "times.unseen",
                        Formats.timeOfDay(model.wallAt(span.fromNanos())),
                        Formats.timeOfDay(model.wallAt(end)),
                        Formats.duration(end - span.fromNanos())),
                outcome(span));
    }

    /** Formats a bar as a tab-separated line for the clipboard. */
    String line(LockSpan span, TimelineViewModel model) {
        long end = Lanes.end(span, model.nowNanos());
        return String.join(
                        "\t",
                        texts.text("kind." + span.kind()),
                        span.keys().stream().map(KeyText::escaped).collect(Collectors.joining(" + ")),
                        Formats.unsigned(span.fencingToken()),
                        Formats.unsigned(span.owner()),
                        span.address(),
                        Formats.timeOfDay(model.wallAt(span.fromNanos())),
                        Formats.timeOfDay(model.wallAt(end)),
                        Long.toString((end - span.fromNanos()) / 1_000),
                        outcome(span))
                + NamedFields.extraColumns(span.keys(), span.address(), lookup);
    }

    private String outcome(LockSpan span) {
        return span.lateReleaseNanos().isPresent()
                ? texts.text(
                        "outcome.late", Formats.duration(span.lateReleaseNanos().getAsLong() - span.toNanos()))
                : texts.text("outcome." + span.outcome());
    }

    String name(Subject subject) {
        return SubjectNames.name(subject, lookup);
    }

    String depth(int highest) {
        return highest == 0 ? texts.text("depth.none") : texts.text("depth", Formats.count(highest));
    }

    /** Describes the number of waiters at the given time. */
    String depthAt(long nanos, TimelineViewModel model) {
        return nanos < model.line().fromNanos()
                ? unseen()
                : texts.text(
                        "depth.at",
                        Formats.timeOfDay(model.wallAt(nanos)),
                        Formats.count(model.depth().at(nanos)));
    }

    String forced() {
        return texts.text("forced");
    }

    String unseen() {
        return texts.text("unseen");
    }

    String gap(Gap gap) {
        return gap.missed() == 0 ? texts.text("gap.outage") : texts.text("gap", Formats.count(gap.missed()));
    }

    /** Returns the explanation to show when the pointer is over a period that was not observed. */
    String gapExplained(Gap gap) {
        return gap.missed() == 0 ? texts.text("gap.outage.why") : texts.text("gap.why", gap.missed());
    }

    String length(Span span) {
        return texts.text("span", Formats.duration(span.lengthNanos()));
    }

    /**
     * Describes what is not drawn and which times are affected by a clock change. Returns an empty string if neither
     * applies.
     */
    String leftOut(TimelineSnapshot line, Lanes lanes, Span span) {
        String older = line.leftOut() == 0 ? "" : texts.text("leftout.older", Formats.count(line.leftOut()));
        String lower = lanes.leftOut() == 0 ? "" : texts.text("leftout.lanes", Formats.count(lanes.leftOut()));
        String clock = line.clockJump()
                .filter(jump -> jump.atNanos() - span.beginNanos() > 0)
                .map(set -> clockSet(set, line))
                .orElse("");
        return Stream.of(clock, older, lower)
                .filter(part -> !part.isEmpty())
                .reduce((first, second) -> texts.text("both", first, second))
                .orElse("");
    }

    private String clockSet(WallClockJump jump, TimelineSnapshot line) {
        long wall = line.wallMillis() + (jump.atNanos() - line.toNanos()) / NANOS_PER_MILLI;
        return texts.text(
                jump.byMillis() > 0 ? "clock.ahead" : "clock.back",
                Formats.timeOfDay(wall),
                Formats.seconds(Math.abs(jump.byMillis()) * NANOS_PER_MILLI));
    }
}
