package io.ticketing.app.operations.action.story;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.RequestStatus.NextHolder;
import java.util.ArrayList;
import java.util.List;

/** Formats the status of a request. */
public final class RequestStatusFormatter {
    private final Texts texts = Texts.forPackageOf(RequestStatusFormatter.class);

    private final NameLookup lookup;

    /** Creates a formatter that shows keys and holders with the service and host names from {@code lookup}. */
    public RequestStatusFormatter(NameLookup lookup) {
        this.lookup = lookup;
    }

    /** Returns a sentence without a final period or, for a batch of force releases, several complete sentences. */
    public String of(RequestStatus status) {
        return switch (status) {
            case RequestStatus.Running _ -> texts.text("status.running");
            case RequestStatus.Granted granted ->
                texts.text(
                        granted.held() ? "status.granted" : "status.granted.gone",
                        Formats.unsigned(granted.fencingToken()));
            case RequestStatus.Unreceived grant ->
                texts.text("status.unreceived", Formats.unsigned(grant.fencingToken()));
            case RequestStatus.TimedOut _ -> texts.text("status.timedout");
            case RequestStatus.Cancelled _ -> texts.text("status.cancelled");
            case RequestStatus.Busy _ -> texts.text("status.busy");
            case RequestStatus.Released released -> after("status.released", released.holder());
            case RequestStatus.NotCurrent notCurrent -> after("status.notcurrent", notCurrent.now());
            case RequestStatus.NoLongerHeld gone -> after("status.nolonger", gone.now());
            case RequestStatus.NotHeld _ -> texts.text("status.notheld");
            case RequestStatus.StillHeld _ -> texts.text("status.stillheld");
            case RequestStatus.Left _ -> texts.text("status.left");
            case RequestStatus.Refused refused -> texts.text("status.refused", refused.problem());
            case RequestStatus.Unknown unknown -> texts.text("status.unknown", unknown.problem());
            case RequestStatus.Batch batch -> of(batch);
        };
    }

    /** Returns the outcome of a request that has ended, as a text that can stand alone. */
    public String asSentence(RequestStatus status) {
        return texts.text("story.outcome", of(status));
    }

    private String of(RequestStatus.Batch batch) {
        long all = batch.releases().size();
        List<String> sentences = new ArrayList<>();
        sentences.add(texts.text("batch.released", batch.count(RequestStatus.Released.class), all));
        addCount(sentences, "batch.running", batch.count(RequestStatus.Running.class));
        addCount(sentences, "batch.notcurrent", batch.count(RequestStatus.NotCurrent.class));
        addCount(sentences, "batch.unknown", batch.count(RequestStatus.Unknown.class));
        batch.releases().stream()
                .map(RequestEntry::status)
                .filter(RequestStatus.Refused.class::isInstance)
                .findFirst()
                .ifPresent(first -> sentences.add(
                        texts.text("batch.refused", batch.count(RequestStatus.Refused.class), of(first))));
        return String.join(" ", sentences);
    }

    private void addCount(List<String> sentences, String name, long count) {
        if (count > 0) {
            sentences.add(texts.text(name, count));
        }
    }

    /** Formats the outcome of one release in a batch, without mentioning the next holder. */
    public String briefly(RequestStatus status) {
        return status instanceof RequestStatus.Released ? texts.text("status.released.briefly") : of(status);
    }

    /** Returns the request's key and, for a batch of force releases, the number of further locks. */
    public String subjectOf(RequestEntry entry) {
        int others = entry.singleRequests().size() - 1;
        String key = lookup.key(entry.key());
        return others == 0 ? key : texts.text("batch.subject", key, others);
    }

    private String after(String name, NextHolder holder) {
        return switch (holder) {
            case NextHolder.NotYetKnown _ -> texts.text(name + ".unknown");
            case NextHolder.Nobody _ -> texts.text(name + ".nobody");
            case NextHolder.HeldBy by ->
                texts.text(
                        name + ".held",
                        by.address().isEmpty() ? texts.text("somebody") : lookup.client(by.address()),
                        Formats.unsigned(by.fencingToken()));
        };
    }
}
