package io.ticketing.app.console.pages.names;

import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.settings.names.NameField;
import io.ticketing.app.operations.settings.names.NameRow;

/** The columns of the table that maps key prefixes and addresses to services and their contact details. */
final class NameColumns extends Columns<NameRow> {
    NameColumns() {
        for (NameField field : NameField.values()) {
            Column<NameRow> column = shown(
                    field.id(), 140, (row, _) -> field == NameField.PATTERN ? field.escapedValue(row) : field.of(row));
            switch (field) {
                case PREFIX, ADDRESSES, PATTERN ->
                    column.styled("mono").essential().cutInMiddle();
                case SERVICE -> column.essential().cutAtEnd();
                case TEAM, CONTACT, USE, LONGEST_HOLD -> column.cutAtEnd();
                case RUNBOOK -> column.optional().cutInMiddle();
            }
        }
    }
}
