package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;

/** Formats alarms and thresholds in the current language. */
public final class AlarmFormatter {

    private final Texts texts = Texts.forPackageOf(AlarmFormatter.class);

    /** Returns the name of the key, node or server that the alarm is about, in a form that is safe to display. */
    public String subject(Alarm alarm, NameLookup lookup) {
        return switch (alarm.about()) {
            case AlarmSubject.OfKey(Key key) -> lookup.key(key);
            case AlarmSubject.OfNode(HostPort client) -> client.toString();
            case AlarmSubject.OfServer _ -> texts.text("about.server");
        };
    }

    /** Formats the alarm's worst value with its unit. */
    public String worst(Alarm alarm) {
        return switch (alarm.threshold()) {
            case Threshold.Waiters _ -> texts.text("figure.waiters", count(alarm));
            case Threshold.WaitTime _ -> Formats.seconds(Math.round(alarm.worst()));
            case Threshold.Share _ -> Formats.share(alarm.worst() / 100);
            case Threshold.Rate _ -> texts.text("figure.rate", Formats.rate(alarm.worst()));
            case Threshold.Expiries _ -> texts.text("figure.expiries", count(alarm));
            case Threshold.LeaderChanges _ -> texts.text("figure.changes", count(alarm));
            case Threshold.NodeDown _ ->
                texts.text(
                        alarm.isReachableByPeers() ? "figure.unreached" : "figure.unseen",
                        Formats.seconds(Math.round(alarm.worst())));
        };
    }

    /** Formats the alarm's duration, or its duration so far if it is active. */
    public String duration(Alarm alarm, long nowNanos) {
        long until = alarm.end().map(ClockMapping::nowNanos).orElse(nowNanos);
        return Formats.seconds(until - alarm.start().nowNanos());
    }

    /** Returns a sentence that explains what the threshold measures and what its limit is. */
    public String meaning(Threshold threshold) {
        return switch (threshold) {
            case Threshold.Waiters waiters -> texts.text("meaning.waiters", Formats.count(waiters.limit()));
            case Threshold.WaitTime wait -> texts.text("meaning.wait", Formats.duration(wait.limitNanos()));
            case Threshold.Share share ->
                texts.text(
                        "meaning.share." + share.refusal(),
                        Formats.chosenPercent(share.percent()),
                        Formats.duration(share.windowNanos()));
            case Threshold.Rate rate ->
                texts.text("meaning.rate." + rate.refusal(), rate.perSecond(), Formats.duration(rate.windowNanos()));
            case Threshold.Expiries expiries ->
                texts.text(
                        "meaning.expiries", Formats.count(expiries.limit()), Formats.duration(expiries.windowNanos()));
            case Threshold.LeaderChanges changes ->
                texts.text("meaning.changes", Formats.count(changes.limit()), Formats.duration(changes.windowNanos()));
            case Threshold.NodeDown _ -> texts.text("meaning.down", Formats.duration(NodeAbsences.GRACE_NANOS));
        };
    }

    /** Describes where a threshold has a syntax error and what was expected there. */
    public String problem(ThresholdParser.Reading.Unreadable unreadable) {
        return texts.text("expected." + unreadable.expected(), unreadable.character());
    }

    /** Formats a time of day in the system's time zone, with the date if it is long ago. */
    public String timestamp(ClockMapping reading, long nowNanos) {

        // Derive the current time from the monotonic clock, so that a change of the wall clock does not affect it.
        return Formats.moment(reading.nowWallMillis(), reading.wallMillisAt(nowNanos));
    }

    private static String count(Alarm alarm) {
        return Formats.count(Math.round(alarm.worst()));
    }
}
