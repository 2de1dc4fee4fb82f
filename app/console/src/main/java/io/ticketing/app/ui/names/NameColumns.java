package io.ticketing.app.ui.names;

import io.ticketing.app.names.NameField;
import io.ticketing.app.names.NameRow;
import io.ticketing.app.table.Columns;

/** The columns of the table that maps key prefixes and addresses to services and their contact details. */
final class NameColumns extends Columns<NameRow> {
    NameColumns() {
        for (NameField field : NameField.values()) {
            shown(field.id(), 170, (row, _) -> field.of(row));
        }
    }
}
