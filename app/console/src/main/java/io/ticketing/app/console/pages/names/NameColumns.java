package io.ticketing.app.console.pages.names;

import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.settings.names.NameField;
import io.ticketing.app.operations.settings.names.NameRow;
import java.util.function.Predicate;

/** The columns of the table that maps key prefixes and addresses to services and their contact details. */
final class NameColumns extends Columns<NameRow> {
    NameColumns(Predicate<NameRow> isShared) {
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
        shown("from", 80, (row, _) -> isShared.test(row) ? texts().text("from.monitor") : texts().text("from.you"))
                .essential();
    }
}
