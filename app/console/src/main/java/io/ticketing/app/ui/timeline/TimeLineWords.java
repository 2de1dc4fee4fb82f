package io.ticketing.app.ui.timeline;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.client.Subjects;
import io.ticketing.app.insight.locks.Bar;
import io.ticketing.app.insight.series.Gap;
import io.ticketing.app.insight.timeline.ClockSet;
import io.ticketing.app.insight.timeline.TimeLineSnapshot;
import io.ticketing.app.names.NamedFields;
import io.ticketing.app.names.Names;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the bars, gaps and spans of a timeline. */
final class TimeLineWords {
    private static final int LAST_DIGITS = 4;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final Texts texts;
    private final Names names;

    TimeLineWords(Texts texts, Names names) {
        this.names = names;
        this.texts = texts;
    }

    /**
     * Returns the possible labels of a bar, longest first. A shortened token keeps its last digits, because those are
     * the ones that differ.
     */
    List<String> labels(Bar bar) {
        String owner = Formats.shortOwner(bar.owner());
        String client = names.client(bar.address()) + " " + owner;
        if (bar.kind() != Bar.Kind.HOLD) {
            return List.of(client, owner);
        }
        String token = Formats.unsigned(bar.fencingToken());
        String end = token.length() > LAST_DIGITS ? "…" + token.substring(token.length() - LAST_DIGITS) : token;
        return List.of(token + "  " + client, token + " " + owner, token, end);
    }

    /** Returns the symbol for the end of a bar, which shows the outcome without relying on color. */
    String sign(Bar.Ending outcome) {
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

    /** Describes a bar in full, with exact times. */
    String exact(Bar bar, TimeLineViewModel model) {
        long end = Lanes.end(bar, model.nowNanos());
        String owner = texts.text("owner", Formats.unsigned(bar.owner()));
        return String.join(
                "  ",
                texts.text("kind." + bar.kind()),
                bar.keys().stream().map(names::key).collect(Collectors.joining(" + ")),
                bar.fencingToken() == 0
                        ? owner
                        : String.join("  ", texts.text("token", Formats.unsigned(bar.fencingToken())), owner),
                names.client(bar.address()),
                texts.text(
                        bar.beginSeen() ? "times" : "times.unseen",
                        Formats.timeOfDay(model.wallAt(bar.fromNanos())),
                        Formats.timeOfDay(model.wallAt(end)),
                        Formats.duration(end - bar.fromNanos())),
                outcome(bar));
    }

    /** Formats a bar as a tab-separated line for the clipboard. */
    String line(Bar bar, TimeLineViewModel model) {
        long end = Lanes.end(bar, model.nowNanos());
        return String.join(
                        "\t",
                        texts.text("kind." + bar.kind()),
                        bar.keys().stream().map(KeyText::escaped).collect(Collectors.joining(" + ")),
                        Formats.unsigned(bar.fencingToken()),
                        Formats.unsigned(bar.owner()),
                        bar.address(),
                        Formats.timeOfDay(model.wallAt(bar.fromNanos())),
                        Formats.timeOfDay(model.wallAt(end)),
                        Long.toString((end - bar.fromNanos()) / 1_000),
                        outcome(bar))
                + NamedFields.behindLine(bar.keys(), bar.address(), names);
    }

    private String outcome(Bar bar) {
        return bar.lateReleaseNanos().isPresent()
                ? texts.text(
                        "outcome.late", Formats.duration(bar.lateReleaseNanos().getAsLong() - bar.toNanos()))
                : texts.text("outcome." + bar.outcome());
    }

    String name(Subject subject) {
        return Subjects.name(subject, names);
    }

    String depth(int highest) {
        return highest == 0 ? texts.text("depth.none") : texts.text("depth", Formats.count(highest));
    }

    /** Describes the number of waiters at the given time. */
    String depthAt(long nanos, TimeLineViewModel model) {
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

    /** Returns the explanation to show when the pointer is over a gap. */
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
    String leftOut(TimeLineSnapshot line, Lanes lanes, Span span) {
        String older = line.leftOut() == 0 ? "" : texts.text("leftout.older", Formats.count(line.leftOut()));
        String lower = lanes.leftOut() == 0 ? "" : texts.text("leftout.lanes", Formats.count(lanes.leftOut()));
        String clock = line.clockSet()
                .filter(set -> set.atNanos() - span.beginNanos() > 0)
                .map(set -> clockSet(set, line))
                .orElse("");
        return Stream.of(clock, older, lower)
                .filter(part -> !part.isEmpty())
                .reduce((first, second) -> texts.text("both", first, second))
                .orElse("");
    }

    private String clockSet(ClockSet set, TimeLineSnapshot line) {
        long wall = line.wallMillis() + (set.atNanos() - line.toNanos()) / NANOS_PER_MILLI;
        return texts.text(
                set.byMillis() > 0 ? "clock.ahead" : "clock.back",
                Formats.timeOfDay(wall),
                Formats.seconds(Math.abs(set.byMillis()) * NANOS_PER_MILLI));
    }
}
