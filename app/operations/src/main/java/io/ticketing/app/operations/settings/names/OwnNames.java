package io.ticketing.app.operations.settings.names;

/**
 * A reader's own table of names, and the one rule for how it combines with the tables of others. Instances are immutable.
 *
 * @param isComplete whether the reader has chosen a whole table, rather than saved a few rows in the console
 */
public record OwnNames(NameTable table, boolean isComplete) {
    public static final OwnNames NONE = new OwnNames(NameTable.EMPTY, false);

    /**
     * Returns the table that the reader uses.
     *
     * @param shared the monitor's table
     * @param enclosed the table of a saved incident or of the demo, which takes the place of the monitor's
     */
    public NameTable over(NameTable shared, NameTable enclosed) {
        if (isComplete) {
            return table.over(enclosed.withoutServices());
        }
        return table.over(enclosed.rows().isEmpty() ? shared : enclosed);
    }
}
