package io.ticketing.app.ui.forcerelease;

import io.ticketing.app.names.Names;
import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.table.Columns;
import io.ticketing.app.ui.requests.RequestStatusWords;
import io.ticketing.app.words.Formats;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.stream.Collectors;

/** The columns of the dialog's list of locks. */
final class ReleaseListColumns extends Columns<ReleaseListColumns.Line> {
    /**
     * One row of the table.
     *
     * @param isLive whether the information on the row's holder is up to date
     * @param outcome the outcome of the release; empty until it has been requested
     */
    record Line(ReleaseList.Row row, boolean isLive, Optional<RequestStatus> outcome) {}

    ReleaseListColumns(Names names) {
        RequestStatusWords words = new RequestStatusWords(names);
        shown("key", 135, (line, _) -> line.row().lock().keys().keys().stream()
                .map(KeyText::escaped)
                .collect(Collectors.joining(" + ")));
        shown("token", 125, (line, _) -> Formats.unsigned(line.row().lock().fencingToken()))
                .neverCut();
        shown("holder", 140, (line, _) -> names.client(line.row().address()));
        shown("state", 135, (line, _) -> line.outcome().map(words::briefly).orElseGet(() -> standing(line)));
    }

    private String standing(Line line) {
        if (!line.isLive()) {
            return texts().text("state.unknown");
        }
        return line.row().holder().map(state -> texts().text("state." + state)).orElseGet(() -> texts().text(
                        "state.changed"));
    }
}
