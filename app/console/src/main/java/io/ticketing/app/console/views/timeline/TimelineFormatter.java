package io.ticketing.app.console.views.timeline;

import io.ticketing.app.console.status.LowerBounds;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.analysis.statistics.activity.Marker;
import io.ticketing.app.operations.analysis.statistics.timeline.TimelineSnapshot;
import io.ticketing.app.operations.analysis.statistics.timeline.WallClockJump;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NamedFields;
import io.ticketing.app.operations.state.UndatedWaits;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ClientAddress;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the texts of a timeline: its bars, the periods that were not observed, and its time range. */
final class TimelineFormatter {
    private static final String SEPARATOR = "  ·  ";
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final Texts texts;
    private final NameLookup lookup;
    private UndatedWaits undated = UndatedWaits.NONE;

    TimelineFormatter(Texts texts, NameLookup lookup) {
        this.lookup = lookup;
        this.texts = texts;
    }

    /** The two lines that describe what the pointer is over. */
    record Details(String summary, String facts) {
        static final Details NONE = new Details("", "");
    }

    String name(Lane lane) {
        return switch (lane.kind()) {
            case ADDRESS, HOST -> lookup.client(lane.name());
            case OWNER -> texts.text("owner", lane.name());
            case KEY -> lookup.key(Key.of(lane.name()));
            case PATTERN ->
                lane.name().equals(PatternAccounts.OTHERS.text())
                        ? texts.text("lane.others")
                        : KeyText.escaped(lane.name());
        };
    }

    /** Returns the possible labels of a bar in a lane, longest first. */
    List<String> labels(LockSpan bar, Lane lane, long nowNanos) {
        String duration = age(bar, nowNanos);
        String what = Bars.isHold(bar) ? texts.text("bar.HOLD", duration) : duration;
        String more = lane.kind() == Lane.Kind.PATTERN ? keys(bar) : remark(bar, nowNanos);
        return List.of(joined(what, more), what, duration);
    }

    void setUndated(UndatedWaits next) {
        undated = next;
    }

    private String age(LockSpan bar, long nowNanos) {
        return LowerBounds.marked(
                Formats.duration(Bars.end(bar, nowNanos) - bar.sinceNanos()),
                !Bars.isHold(bar) && Bars.isOpen(bar) && undated.isLowerBound(bar.keys(), bar.sinceNanos()));
    }

    private String remark(LockSpan bar, long nowNanos) {
        if (Bars.isExpired(bar, nowNanos)) {
            return texts.text("bar.expired");
        }
        if (Bars.isOpen(bar) && bar.leaseEndsNanos().isPresent()) {
            return texts.text("bar.lease", Formats.seconds(bar.leaseEndsNanos().getAsLong() - nowNanos));
        }
        return "";
    }

    /** Returns the possible labels of a hold in the line of all holders, longest first. */
    List<String> holderLabels(LockSpan hold) {
        String client = client(hold);
        String host = KeyText.escaped(ClientId.hostOf(hold.address()));
        return List.of(
                joined(client, token(hold)),
                client,
                lookup.clientName(hold.address()).orElse(host));
    }

    /** Returns the possible labels of work past a lease, longest first. */
    List<String> overrunLabels(LockSpan hold) {
        return List.of(texts.text("bar.overrun", overrun(hold)), "+" + overrun(hold));
    }

    private static String overrun(LockSpan hold) {
        return Formats.duration(hold.lateReleaseNanos().orElseThrow() - Bars.startOfOverrun(hold));
    }

    String shortHolds(int count) {
        return texts.text("bar.short", count);
    }

    /** Describes a hold or a wait in full, with exact times. */
    Details details(LockSpan bar, TimelineViewModel model) {
        long end = Bars.end(bar, model.nowNanos());
        String key = model.isSubjectAKey() && bar.keys().size() == 1 ? "" : keys(bar);
        String summary = texts.text("details." + bar.kind(), client(bar), age(bar, model.nowNanos()));
        String times = texts.text(
                bar.beginSeen() ? "times" : "times.unseen",
                Formats.timeOfDay(model.wallAt(bar.fromNanos())),
                Formats.timeOfDay(model.wallAt(end)));
        String lease = bar.leaseEndsNanos().isPresent()
                ? texts.text(
                        "lease",
                        Formats.timeOfDay(model.wallAt(bar.leaseEndsNanos().getAsLong())))
                : "";
        String first = bar.sinceNanos() < bar.fromNanos()
                ? texts.text("times.first", Formats.timeOfDay(model.wallAt(bar.sinceNanos())))
                : "";
        String outcome = bar.explanationIn(lookup.releases())
                .map(release -> joined(
                        bar.lateReleaseNanos().isPresent() ? outcome(bar) : "", Texts.localized(release.sentence())))
                .orElseGet(() -> outcome(bar));
        return new Details(
                joined(summary, outcome, key),
                joined(times, first, lease, token(bar), texts.text("owner", Formats.unsigned(bar.owner()))));
    }

    private String client(LockSpan bar) {
        return bar.address().isEmpty()
                ? texts.text("owner", Formats.unsigned(bar.owner()))
                : lookup.client(bar.address());
    }

    private String token(LockSpan bar) {
        return bar.fencingToken() == 0 ? "" : texts.text("token", Formats.unsigned(bar.fencingToken()));
    }

    private String keys(LockSpan bar) {
        return bar.keys().stream().map(lookup::key).collect(Collectors.joining(" + "));
    }

    private static String joined(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(SEPARATOR));
    }

    /** Formats a bar as a tab-separated line for the clipboard. */
    String line(LockSpan span, TimelineViewModel model) {
        long end = Bars.end(span, model.nowNanos());
        return String.join(
                        "\t",
                        texts.text("kind." + span.kind()),
                        span.keys().stream().map(KeyText::escaped).collect(Collectors.joining(" + ")),
                        Formats.unsigned(span.fencingToken()),
                        Formats.unsigned(span.owner()),
                        ClientAddress.withoutName(span.address()),
                        Formats.timeOfDay(model.wallAt(span.fromNanos())),
                        Formats.timeOfDay(model.wallAt(end)),
                        Long.toString((end - span.fromNanos()) / 1_000),
                        outcome(span))
                + NamedFields.extraColumns(span.keys(), span.address(), lookup);
    }

    /** Returns how a hold or wait ended, with what the journal adds to the events. */
    LockSpan.SpanOutcome outcomeOf(LockSpan span) {
        return span.explanationIn(lookup.releases()).isPresent() ? LockSpan.SpanOutcome.FORCED : span.outcome();
    }

    private String outcome(LockSpan span) {
        return span.lateReleaseNanos().isPresent()
                ? texts.text(
                        outcomeOf(span) == LockSpan.SpanOutcome.FORCED ? "outcome.late.forced" : "outcome.late",
                        overrun(span))
                : texts.text("outcome." + outcomeOf(span));
    }

    String name(Subject subject) {
        return SubjectNames.name(subject, lookup);
    }

    String holdersTitle() {
        return texts.text("holders");
    }

    String waitersTitle() {
        return texts.text("waiters");
    }

    String lanesTitle(boolean isOfKey) {
        return isOfKey ? texts.text("lanes.clients") : texts.text("lanes.keys");
    }

    /** Returns which rows are in sight, or an empty string if all are. */
    String rowsShown(int skipped, int shown, int all) {
        if (all == 0) {
            return texts.text("rows.none");
        }
        return shown == all || shown == 0 ? "" : texts.text("rows", skipped + 1, skipped + shown, all);
    }

    String legend(Mark mark) {
        return texts.text("legend." + mark);
    }

    String peak(int highest) {
        return highest == 0 ? texts.text("peak.none") : texts.text("peak", highest);
    }

    /** Describes the number of waiters at the given time. */
    Details waitersAt(long nanos, TimelineViewModel model) {
        return nanos < model.line().fromNanos()
                ? new Details(
                        unseen(),
                        model.line().leftOut() == 0
                                ? texts.text("unseen.why")
                                : texts.text("unseen.evicted", model.line().leftOut()))
                : new Details(
                        texts.text("waiters.at", model.depth().at(nanos), Formats.timeOfDay(model.wallAt(nanos))), "");
    }

    String loading() {
        return texts.text("loading");
    }

    String now() {
        return texts.text("now");
    }

    String forced() {
        return texts.text("forced");
    }

    String unseen() {
        return texts.text("unseen");
    }

    /** Names and explains a period that was not observed. */
    Details details(Gap gap, TimelineViewModel model) {
        Marker takeover = model.takeoverIn(gap).orElse(null);
        if (takeover instanceof Marker.NewLeader leader) {
            return new Details(
                    texts.text("gap.failover", leader.node()),
                    texts.text("gap.failover.why", leader.node(), Formats.timeOfDay(model.wallAt(leader.atNanos()))));
        }
        if (takeover instanceof Marker.Restart restart) {
            return new Details(
                    texts.text("gap.restart"),
                    texts.text(restart.keptLocks() ? "gap.restart.kept" : "gap.restart.lost"));
        }
        return gap.missed() == 0
                ? new Details(texts.text("gap.outage"), texts.text("gap.outage.why"))
                : new Details(texts.text("gap", gap.missed()), texts.text("gap.why"));
    }

    /** Names a lane in full, because its label may be cut. */
    Details link(Lane lane) {
        return new Details(name(lane), "");
    }

    String length(Span span) {
        return texts.text("span", Formats.duration(span.lengthNanos()));
    }

    /** Returns a warning if the time range contains times that a clock change affects, and otherwise an empty string. */
    String clockWarning(TimelineSnapshot line, Span span) {
        return line.clockJump()
                .filter(jump -> jump.atNanos() - span.beginNanos() > 0)
                .map(set -> clockSet(set, line))
                .orElse("");
    }

    private String clockSet(WallClockJump jump, TimelineSnapshot line) {
        long wall = line.wallMillis() + (jump.atNanos() - line.toNanos()) / NANOS_PER_MILLI;
        return texts.text(
                jump.byMillis() > 0 ? "clock.ahead" : "clock.back",
                Formats.timeOfDay(wall),
                Formats.duration(Math.abs(jump.byMillis()) * NANOS_PER_MILLI));
    }
}
