package io.ticketing.app.console.views.contention.waits;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessReport;
import io.ticketing.app.operations.analysis.statistics.blocking.Overtaking;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitCycle;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;

/** Formats wait cycles and grants that were out of queue order. */
final class WaitGraphFormatter {
    private final Texts texts;
    private final NameLookup lookup;

    WaitGraphFormatter(Texts texts, NameLookup lookup) {
        this.lookup = lookup;
        this.texts = texts;
    }

    /** Names a client by its address. If it uses several owners, adds how many. */
    String party(ClientSnapshot snapshot) {
        String address = snapshot.name(lookup);
        return snapshot.owners() > 1 ? texts.text("party", address, snapshot.owners()) : address;
    }

    String key(Key key) {
        return lookup.key(key);
    }

    String heading(boolean isDeadlock) {
        return texts.text(isDeadlock ? "cycle.deadlock" : "cycle.passing");
    }

    /** Says why the cycle may end without help, or nothing if it cannot. */
    String explanation(WaitCycle cycle, boolean isDeadlock) {
        if (!isDeadlock) {
            return texts.text("cycle.passing.why");
        }
        return cycle.certain() ? "" : texts.text("cycle.possible.why");
    }

    /** Describes the lease expiry that breaks the cycle if nobody intervenes. */
    String end(WaitCycle cycle, long nowNanos) {
        WaitLink soonest = cycle.endsSoonest();
        long left = soonest.grant().leaseEndsNanos() - nowNanos;

        return left > 0
                ? texts.text("cycle.ends", KeyText.escaped(soonest.key()), Formats.seconds(left))
                : texts.text("cycle.ended", KeyText.escaped(soonest.key()));
    }

    String endOrRelease(WaitCycle cycle, WaitLink offered, long nowNanos) {
        return texts.text("cycle.offer", end(cycle, nowNanos), KeyText.escaped(offered.key()));
    }

    String release() {
        return texts.text("cycle.release");
    }

    String verdict(FairnessReport report) {
        if (report.totalErrors() > 0) {
            return texts.text("unfair", Formats.count(report.totalErrors()), Formats.count(report.checked()));
        }
        return report.checked() == 0 ? texts.text("fair.unknown") : texts.text("fair", Formats.count(report.checked()));
    }

    String fairnessFootnote(FairnessReport report) {
        String expiry =
                report.overtakenByExpiry() == 0 ? "" : texts.text("expiry", Formats.count(report.overtakenByExpiry()));
        return report.unchecked() == 0
                ? expiry
                : texts.text("besides", expiry, Formats.count(report.unchecked()))
                        .strip();
    }

    /** Describes a grant that was out of queue order, naming the overtaken request and the request that overtook it. */
    String error(Overtaking error) {
        String overtaken = texts.text(
                "request.queued",
                Formats.unsigned(error.overtaken().owner()),
                lookup.client(error.overtaken().address()),
                Formats.count(error.overtaken().sequence()));
        String other = Formats.unsigned(error.grant().owner());
        String address = lookup.client(error.grant().address());
        String overtaker = error.overtakerQueued() == 0
                ? texts.text("request.new", other, address)
                : texts.text("request.queued", other, address, Formats.count(error.overtakerQueued()));
        return texts.text(
                "error", overtaken, overtaker, Formats.unsigned(error.grant().fencingToken()), error.row());
    }
}
