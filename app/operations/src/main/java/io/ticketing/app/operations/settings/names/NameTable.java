package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ClientAddress;
import io.ticketing.problem.InvalidValue;
import io.ticketing.protocol.Key;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Maps key prefixes and client address ranges to the services that own them, as configured by the user. If two rows
 * match equally well, the first is used. The results never change, and this class is thread-safe.
 */
public final class NameTable implements NameLookup {
    /** A table without any names. */
    public static final NameTable EMPTY = new NameTable(List.of());

    private static final int MAX_REMEMBERED = 20_000;

    private final Map<String, Service> byPrefix = new HashMap<>();
    private final Map<String, Service> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final DeclaredKeys declared;
    private final List<NameRow> rows;
    private final Map<KeyPattern, Service> byPattern = new LinkedHashMap<>();
    private final List<Integer> longestFirst;
    private final List<Map.Entry<AddressRange, Service>> narrowestFirst = new ArrayList<>();
    /** Caches the results by address, because a filter looks up the same few clients once for each key. */
    private final Map<String, Optional<Service>> byAddress = new ConcurrentHashMap<>();

    public NameTable(List<NameRow> rows) {
        this(rows, UnaryOperator.identity());
    }

    private NameTable(List<NameRow> rows, UnaryOperator<DeclaredKeys> mark) {
        this.rows = List.copyOf(rows);
        for (NameRow row : rows.stream().filter(NameRow::hasService).toList()) {
            if (!row.pattern().isEmpty()) {
                byPattern.putIfAbsent(new KeyPattern(row.pattern()), row.service());
            }
            byName.putIfAbsent(row.service().name(), row.service());
            if (!row.prefix().isEmpty()) {
                byPrefix.putIfAbsent(row.prefix(), row.service());
            }
            AddressRange.parse(row.addresses()).ifPresent(range -> narrowestFirst.add(Map.entry(range, row.service())));
        }
        narrowestFirst.sort(Comparator.comparing(entry -> entry.getKey().width()));
        declared = mark.apply(
                declarations(rows, byPrefix.keySet().stream().sorted().toList()));
        longestFirst = byPrefix.keySet().stream()
                .map(String::length)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Reads what {@link #toYaml} wrote. A text that cannot be read gives an empty table. */
    public static NameTable ofYaml(String text) {
        NamesCollector collector = new NamesCollector(true);
        try {
            NamesYaml.read(text, collector);
            return new NameTable(collector.content().rows());
        } catch (InvalidValue unreadable) {
            return EMPTY;
        }
    }

    /** Returns the table as a names file holds it. */
    public String toYaml() {
        return rows.isEmpty() ? "" : NamesYaml.write(rows);
    }

    private static DeclaredKeys declarations(List<NameRow> rows, List<String> servicePrefixes) {
        Map<String, Expectation> ofPrefixes = new HashMap<>();
        Map<KeyPattern, Expectation> ofPatterns = new HashMap<>();
        for (NameRow row : rows) {
            if (!row.pattern().isEmpty()) {
                ofPatterns.merge(new KeyPattern(row.pattern()), row.expectation(), Expectation::or);
            } else if (!row.expectation().isEmpty()) {
                ofPrefixes.merge(row.prefix(), row.expectation(), Expectation::or);
            }
        }
        return new DeclaredKeys(servicePrefixes, ofPrefixes, ofPatterns);
    }

    public List<NameRow> rows() {
        return rows;
    }

    /** Returns this table as the one that a monitor shares; see {@link DeclaredKeys#digest}. */
    NameTable asShared() {
        return new NameTable(rows, DeclaredKeys::asShared);
    }

    /** Returns the rows of both tables. Where two match equally well, this table's wins. */
    NameTable over(NameTable below) {
        if (rows.isEmpty() || below.rows.isEmpty()) {
            return rows.isEmpty() ? below : this;
        }
        return new NameTable(
                Stream.concat(rows.stream(), below.rows.stream()).toList(),
                both -> both.addsNothingToShared(below.declared) ? both.asShared() : both);
    }

    NameTable withoutServices() {
        return new NameTable(rows.stream()
                .map(row -> new NameRow(row.prefix(), "", Service.NONE, row.pattern(), row.expectation()))
                .toList());
    }

    @Override
    public NameTable table() {
        return this;
    }

    @Override
    public Optional<Service> ofKey(String key) {
        for (int length : longestFirst) {
            Service service = length <= key.length() ? byPrefix.get(key.substring(0, length)) : null;
            if (service != null) {
                return Optional.of(service);
            }
        }
        return byPattern.isEmpty() || Key.problemOf(key).isPresent() ? Optional.empty() : ofPattern(Key.of(key));
    }

    private Optional<Service> ofPattern(Key key) {
        return byPattern.entrySet().stream()
                .filter(entry -> entry.getKey().matches(key))
                .findFirst()
                .map(Map.Entry::getValue);
    }

    @Override
    public Optional<Service> ofAddress(String address) {
        if (isEmpty()) {
            return Optional.empty();
        }
        if (byAddress.size() >= MAX_REMEMBERED) {
            byAddress.clear();
        }
        return byAddress.computeIfAbsent(
                address,
                _ -> namedLike(ClientAddress.tokenName(address))
                        .or(() -> AddressRange.address(ClientAddress.withoutName(address))
                                .map(AddressRange::number)
                                .flatMap(this::narrowest)));
    }

    private Optional<Service> namedLike(String tokenName) {
        return tokenName.isEmpty() ? Optional.empty() : Optional.ofNullable(byName.get(tokenName));
    }

    private Optional<Service> narrowest(BigInteger number) {
        return narrowestFirst.stream()
                .filter(entry -> entry.getKey().contains(number))
                .findFirst()
                .map(Map.Entry::getValue);
    }

    @Override
    public Optional<String> hostName(String address) {
        return Optional.empty();
    }

    @Override
    public DeclaredKeys declared() {
        return declared;
    }

    @Override
    public boolean isEmpty() {
        return byPrefix.isEmpty() && byPattern.isEmpty() && narrowestFirst.isEmpty();
    }
}
