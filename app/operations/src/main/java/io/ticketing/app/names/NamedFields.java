package io.ticketing.app.names;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.JsonRows;
import io.ticketing.app.export.Rows;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.export.TableSnapshot;
import io.ticketing.protocol.Key;
import java.net.URI;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Brings names into every table, on the screen and in exports. A field is known by what it is called: {@code key}, {@code keys}
 * (named after the first that has a name), {@code address}, or anything that ends in {@code Address}. Any thread.
 */
public final class NamedFields {
    private NamedFields() {}

    /** Whether the values of this field can have names. */
    public static boolean isNamed(String field) {
        return field.equals("key") || field.equals("keys") || isAddress(field);
    }

    private static boolean isAddress(String field) {
        return field.equals("address") || field.endsWith("Address");
    }

    /** The text of a cell of such a field with its name, unless it says that already. */
    public static String shown(String field, Cell value, String text, Names names) {
        if (isAddress(field)) {
            return value instanceof Cell.Text(String address) && !text.contains(names.client(address))
                    ? text.replace(address, names.client(address))
                    : text;
        }
        return service(field, value, names)
                .map(service -> " (" + service.name() + ")")
                .filter(name -> !text.contains(name))
                .map(text::concat)
                .orElse(text);
    }

    /** The same exports; while there are names, each table has further fields behind its own, such as {@code addressTeam}. */
    public static List<Exportable> addTo(List<Exportable> exports, Names names) {
        return exports.stream()
                .map(one -> one instanceof Exportable.Table(String id, var now)
                        ? new Exportable.Table(id, () -> named(now.get(), names))
                        : one)
                .toList();
    }

    private static TableSnapshot named(TableSnapshot table, Names names) {
        return names.isEmpty() ? table : () -> addTo(table.sheet(), names);
    }

    /** What follows a line of tab-separated parts: the service of its keys, then that of its client. Nothing without names. */
    public static String behindLine(List<Key> keys, String address, Names names) {
        return names.isEmpty()
                ? ""
                : "\t"
                        + service("keys", Cell.keys(keys), names)
                                .map(Service::name)
                                .orElse("") + "\t" + names.clientName(address).orElse("");
    }

    /** The field {@code key} of a JSON object, and those of its names. */
    public static Map<String, Object> json(Key key, Names names) {
        Sheet<Key> sheet = new Sheet<>(List.of(new Sheet.Field<Key>("key", Cell.OfKey::new)), Rows.of(List.of(key)));
        return new JsonRows(ZoneOffset.UTC).printed(addTo(sheet, names), key);
    }

    /** The same table; while there are names, with their fields behind its own. */
    public static <R> Sheet<R> addTo(Sheet<R> sheet, Names names) {
        if (names.isEmpty()) {
            return sheet;
        }
        List<Sheet.Field<R>> fields = new ArrayList<>(sheet.fields());
        for (Sheet.Field<R> field : sheet.fields()) {
            if (isNamed(field.name())) {
                Function<Cell, Optional<Service>> service = value -> service(field.name(), value, names);
                fields.add(
                        beside(field, "Service", value -> service.apply(value).map(Service::name)));
                fields.add(beside(field, "Team", value -> service.apply(value).map(Service::team)));
                fields.add(
                        beside(field, "Contact", value -> service.apply(value).map(Service::contact)));
                fields.add(beside(field, "Runbook", value -> service.apply(value)
                        .flatMap(Service::runbookLink)
                        .map(URI::toString)));
            }
            if (isAddress(field.name())) {
                fields.add(
                        beside(field, "Host", value -> texts(value).findFirst().flatMap(names::hostName)));
            }
        }
        return new Sheet<>(fields, sheet.rows());
    }

    private static <R> Sheet.Field<R> beside(
            Sheet.Field<R> field, String ending, Function<Cell, Optional<String>> text) {
        return new Sheet.Field<>(
                field.name() + ending,
                field.value().andThen(value -> Cell.text(text.apply(value).orElse(""))));
    }

    private static Optional<Service> service(String field, Cell value, Names names) {
        return texts(value)
                .flatMap(text -> (isAddress(field) ? names.ofAddress(text) : names.ofKey(text)).stream())
                .findFirst();
    }

    private static Stream<String> texts(Cell value) {
        if (value instanceof Cell.OfKey(Key key)) {
            return Stream.of(key.text());
        }
        if (value instanceof Cell.Texts(List<String> texts)) {
            return texts.stream();
        }
        return value instanceof Cell.Text(String text) ? Stream.of(text) : Stream.empty();
    }
}
