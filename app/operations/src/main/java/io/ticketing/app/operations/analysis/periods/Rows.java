package io.ticketing.app.operations.analysis.periods;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ticketing.observer.proto.SumsRow;
import io.ticketing.observer.proto.SumsTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sums of the patterns, or of the hosts, for one minute or one step. This class is not thread-safe. */
final class Rows {
    /** This is several times what an entry has room for, so that a new row can grow until it matters. */
    private static final int MAX_ROWS = 4_000;

    /** No encoded row without a name is longer. */
    private static final int REST_BYTES = 128;

    private static final Comparator<Map.Entry<String, Sums>> MATTERS_MOST = Map.Entry.<String, Sums>comparingByValue(
                    Comparator.comparingLong(Sums::harmSeconds).thenComparingDouble(Sums::requests))
            .reversed()
            .thenComparing(Map.Entry.comparingByKey());

    private final Map<String, Sums> byName = new HashMap<>();
    private @Nullable Sums rest;

    static Rows decode(ByteString encoded) throws InvalidProtocolBufferException {
        SumsTable table = SumsTable.parseFrom(encoded);
        Rows rows = new Rows();
        table.getRowsList().forEach(row -> rows.of(row.getName()).add(Sums.of(row)));
        if (table.hasRest()) {
            rows.openRest().add(Sums.of(table.getRest()));
        }
        return rows;
    }

    /** Returns the sums of a row, and opens it if necessary. Without room, that is the rest. */
    Sums of(String name) {
        Sums known = byName.get(name);
        if (known != null) {
            return known;
        }
        if (byName.size() >= MAX_ROWS) {
            return openRest();
        }
        Sums opened = new Sums();
        opened.isPartial = rest != null;
        byName.put(name, opened);
        return opened;
    }

    private Sums openRest() {
        if (rest == null) {
            rest = new Sums();
        }
        return rest;
    }

    Map<String, Sums> byName() {
        return Collections.unmodifiableMap(byName);
    }

    /** Returns the sum of the rows that had no room, if there were any. */
    Optional<Sums> rest() {
        return Optional.ofNullable(rest);
    }

    /** The overflow pattern joins the rest, because a pattern that lacks a row of its own may be in either. */
    void add(Rows later) {
        later.byName.forEach((name, sums) -> {
            if (!name.equals(PeriodRow.OTHERS)) {
                of(name).add(sums);
            }
        });
        for (Sums unnamed : Stream.concat(later.rest().stream(), Stream.ofNullable(later.byName.get(PeriodRow.OTHERS)))
                .toList()) {
            openRest().add(unnamed);
            byName.forEach((name, sums) -> sums.isPartial |= !later.byName.containsKey(name));
        }
    }

    /** Makes one row a part of another. */
    void merge(String narrow, String wide) {
        Sums moved = byName.remove(narrow);
        if (moved != null) {
            of(wide).add(moved);
        }
    }

    /** Encodes the rows that matter most, as far as they fit into this size, and the sum of the others. */
    ByteString encode(int maxBytes) {
        SumsTable.Builder table = SumsTable.newBuilder();
        List<Sums> leftOut = new ArrayList<>(rest().stream().toList());
        int bytes = REST_BYTES;
        for (Map.Entry<String, Sums> each :
                byName.entrySet().stream().sorted(MATTERS_MOST).toList()) {
            SumsRow row = each.getValue().toRow(each.getKey());
            bytes += CodedOutputStream.computeMessageSize(SumsTable.ROWS_FIELD_NUMBER, row);
            if (bytes <= maxBytes) {
                table.addRows(row);
            } else {
                leftOut.add(each.getValue());
            }
        }
        if (!leftOut.isEmpty()) {
            Sums others = new Sums();
            leftOut.forEach(others::add);
            table.setRest(others.toRow(""));
        }
        return table.build().toByteString();
    }
}
