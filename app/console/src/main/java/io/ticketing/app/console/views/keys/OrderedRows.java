package io.ticketing.app.console.views.keys;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Set;

/**
 * The result of filtering and sorting the keys.
 *
 * @param rows the rows in display order; the list is valid until the next sort begins
 * @param total how many keys the server has
 * @param passing how many keys pass the filter
 * @param isSearch whether free keys that were used recently may be among those
 * @param onlyPinned the rows that are shown only because they are pinned, which exports and "select all" leave out
 * @param steady the keys whose rows keep their positions, because they would otherwise jump with each grant
 * @param isPreview whether the rows are only the first keys of the server
 */
record OrderedRows(
        List<KeyRow> rows,
        int total,
        int passing,
        boolean isSearch,
        List<KeyRow> pinned,
        List<KeyRow> onlyPinned,
        Set<Key> steady,
        boolean isPreview) {
    static final OrderedRows NONE = new OrderedRows(List.of(), 0, 0, false, List.of(), List.of(), Set.of(), false);
}
