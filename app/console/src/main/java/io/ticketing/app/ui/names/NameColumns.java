package io.ticketing.app.ui.names;

import io.ticketing.app.names.NameField;
import io.ticketing.app.names.NameRow;
import io.ticketing.app.table.Column;
import io.ticketing.app.table.Columns;

/** The columns of the table that maps key prefixes and addresses to services and their contact details. */
final class NameColumns extends Columns<NameRow> {
    NameColumns() {
        for (NameField field : NameField.values()) {
            Column<NameRow> column = shown(field.id(), 140, (row, _) -> field.of(row));
            switch (field) {
                case PREFIX, ADDRESSES -> column.styled("mono").essential().cutInMiddle();
                case SERVICE -> column.essential().cutAtEnd();
                case TEAM, CONTACT -> column.cutAtEnd();
                case RUNBOOK -> column.optional().cutInMiddle();
            }
        }
    }
}
