package io.ticketing.app.operations.columns.events;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NamedFields;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.util.stream.Collectors;

/** Formats events for display. */
public final class EventFormatter {

    private final Texts texts = Texts.forPackageOf(EventFormatter.class);

    /** Describes what happened, without the keys and the fencing token. */
    public String describe(ReportedEvent event) {
        return switch (event.kind()) {
            case ACQUIRE_REQUESTED ->
                texts.text(
                        "kind.ACQUIRE_REQUESTED",
                        Formats.duration(Duration.ofSeconds(event.waitSeconds())),
                        Formats.duration(Duration.ofSeconds(event.leaseSeconds())));
            case QUEUED -> texts.text("kind.QUEUED", event.queuePosition());
            case GRANTED -> granted(event);
            case TIMED_OUT ->
                event.waitedMillis() == 0
                        ? texts.text("kind.TIMED_OUT")
                        : texts.text(
                                "kind.TIMED_OUT.waited", Formats.duration(Duration.ofMillis(event.waitedMillis())));
            case RELEASED -> released(event);
            case EXPIRED -> texts.text("kind.EXPIRED", Formats.duration(Duration.ofMillis(event.heldMillis())));
            case NOT_CURRENT -> notCurrent(event);
            case RELEASE_REQUESTED, BUSY, WAITER_DROPPED, GRANT_RETURNED -> texts.text("kind." + event.kind());
        };
    }

    private String released(ReportedEvent event) {
        String held = Formats.duration(Duration.ofMillis(event.heldMillis()));
        if (!event.forced()) {
            return texts.text("kind.RELEASED", held);
        }
        String sender = ClientAddress.tokenName(event.address());
        String holder = ClientAddress.tokenName(event.holderAddress());
        // Without two different names, only the console that forced the release knows of it.
        return sender.isEmpty() || holder.isEmpty() || sender.equals(holder)
                ? texts.text("kind.RELEASED.own", held)
                : texts.text("kind.RELEASED.forced", sender, holder, held);
    }

    private String granted(ReportedEvent event) {
        return event.cause() == null
                ? texts.text("kind.GRANTED")
                : texts.text(
                        "kind.GRANTED.waited",
                        Formats.duration(Duration.ofMillis(event.waitedMillis())),
                        event.cause());
    }

    private String notCurrent(ReportedEvent event) {
        if (event.isKeepAlive()) {
            return texts.text("kind.NOT_CURRENT.probe");
        }
        if (event.currentToken() == 0) {
            return texts.text("kind.NOT_CURRENT.free");
        }
        return event.currentToken() == event.fencingToken()
                ? texts.text("kind.NOT_CURRENT.set")
                : texts.text("kind.NOT_CURRENT", Formats.unsigned(event.currentToken()));
    }

    /** Returns the event's keys, escaped for display. */
    public String keys(ReportedEvent event) {
        return event.keys().stream().map(KeyText::escaped).collect(Collectors.joining(" + "));
    }

    /** Returns the fencing token. For a grant that follows another grant, it returns the old and the new token. */
    public String token(ReportedEvent event) {
        if (event.fencingToken() == 0) {
            return "";
        }
        String token = Formats.unsigned(event.fencingToken());
        return event.previousToken() == 0 ? token : Formats.unsigned(event.previousToken()) + "→" + token;
    }

    /**
     * Returns the id, such as A1, of the locking rule that decided the event's outcome, or a dash if the event is a
     * request and so has no outcome yet.
     */
    public String row(ReportedEvent event) {
        return event.row() == null ? "–" : event.row().name();
    }

    /** Returns a label of one or two words for this kind of event. */
    public String outcome(ObservedEvent.Kind kind) {
        return texts.text("outcome." + kind);
    }

    /** Formats an event, or a marker such as a gap or an outage, as one line for the clipboard. */
    public String line(EventLine line, NameLookup lookup) {
        return switch (line) {
            case EventLine.OfEvent(ReportedEvent event, var _) -> line(event, lookup);
            case EventLine.Gap gap -> texts.text("missed", Formats.count(gap.missed()));
            case EventLine.Source source -> texts.text("source", source.node());
            case EventLine.OfOutage(Outage outage) -> Texts.localized(outage.what());
        };
    }

    /** Formats an event as one line of tab-separated fields for the clipboard. */
    public String line(ReportedEvent event, NameLookup lookup) {
        return String.join(
                        "\t",
                        Formats.timeOfDay(event.wallMillis()),
                        row(event),
                        keys(event),
                        token(event),
                        Formats.unsigned(event.owner()),
                        ClientAddress.withoutName(event.address()),
                        describe(event))
                + NamedFields.extraColumns(event.keys(), event.address(), lookup);
    }
}
