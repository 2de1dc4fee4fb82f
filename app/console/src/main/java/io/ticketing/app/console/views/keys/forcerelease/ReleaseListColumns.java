package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.views.actions.requests.RequestStatusFormatter;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.RequestStatus;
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

    ReleaseListColumns(NameLookup lookup) {
        RequestStatusFormatter formatter = new RequestStatusFormatter(lookup);
        shown("key", 180, (line, _) -> line.row().lock().keys().keys().stream()
                        .map(KeyText::escaped)
                        .collect(Collectors.joining(" + ")))
                .essential()
                .cutInMiddle()
                .styled("key-cell");
        shown("holder", 140, (line, _) -> lookup.client(line.row().address()))
                .essential()
                .cutInMiddle();
        shown("token", 114, (line, _) -> Formats.unsigned(line.row().lock().fencingToken()))
                .essential()
                .styled("mono", "figure");
        shown("state", 135, (line, _) -> line.outcome().map(formatter::briefly).orElseGet(() -> holderStateText(line)))
                .essential()
                .cutAtEnd();
    }

    private String holderStateText(Line line) {
        if (!line.isLive()) {
            return texts().text("state.unknown");
        }
        return line.row().holder().map(state -> texts().text("state." + state)).orElseGet(() -> texts().text(
                        "state.changed"));
    }
}
