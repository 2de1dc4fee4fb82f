package io.ticketing.app.operations.analysis.findings.stored;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.alarms.AlarmFormatter;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Occurrence;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.StoredProblems;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.BlamedClient;
import io.ticketing.observer.proto.EarlierOccurrence;
import io.ticketing.observer.proto.Sentence;
import io.ticketing.observer.proto.SentencePart;
import io.ticketing.observer.proto.SentenceParts;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Converts sentences to the form of the journal and back. Decoding accepts anything, and falls back on the stored English
 * text. This class is thread-safe.
 *
 * @param clock converts between the server's wall clock and the local monotonic clock
 */
public record SentenceCodec(ClockMapping clock) {
    /** A sentence names only the first few of a list, and how many there are. */
    private static final int MAX_LISTED = 5;

    private static final int MAX_LIST_LENGTH = 1_000_000;

    /** A century is far from the durations whose sums and roundings overflow. */
    static final long MAX_NANOS = TimeUnit.DAYS.toNanos(36_500);

    /** The number of a client that another program has seen, which no client of this one has. */
    private static final int FOREIGN_CLIENT = -1;

    private static final Texts TEXTS = Texts.forPackageOf(FindingMessage.class);

    public Sentence encode(FindingMessage message) {
        String english = new FindingFormatter(NameTable.EMPTY, clock).formatSentence(message);
        return encode(message.name(), message.arguments(), english);
    }

    private Sentence encode(String code, List<?> parts, String english) {
        return Sentence.newBuilder()
                .setCode(code)
                .addAllParts(parts.stream().map(this::encodePart).toList())
                .setEnglish(english)
                .build();
    }

    private SentencePart encodePart(Object value) {
        SentencePart.Builder part = SentencePart.newBuilder();
        return (switch (value) {
                    case Key key -> part.setKey(encode(key));
                    case Subject.OfKey(Key key) -> part.setKey(encode(key));
                    case KeyPattern pattern -> part.setPattern(pattern.text());
                    case Subject.OfPattern(KeyPattern pattern) -> part.setPattern(pattern.text());
                    case Subject.OfAddress(String host) -> part.setHost(host);
                    case Subject other -> part.setText(SubjectNames.name(other));
                    case ClientSnapshot client -> part.setClient(encode(client));
                    case FindingMessage.Span(long nanos) -> part.setDurationNanos(nanos);
                    case FindingMessage.Age(long nanos) -> part.setDurationNanos(nanos);
                    case FindingMessage.Share(double share) -> part.setShare(share);
                    case FindingMessage.Time(long nanos) -> part.setTimeMillis(clock.wallMillisAt(nanos));
                    case FindingMessage.Worst worst -> part.setText(new AlarmFormatter().worst(worst.alarm()));
                    case FindingMessage.FirstOf(List<?> first, int count) -> part.setList(encodeList(first, count));
                    case List<?> all -> part.setList(encodeList(all, all.size()));
                    case Occurrence occurrence -> part.setOccurrence(encode(occurrence));
                    case Problem problem ->
                        part.setProblem(encode(problem.code(), problem.parts(), problem.toString()));
                    case Long count -> part.setCount(count);
                    case Integer count -> part.setCount(count);
                    case Number figure -> part.setFigure(figure.doubleValue());
                    default -> part.setText(value.toString());
                })
                .build();
    }

    private SentenceParts encodeList(List<?> first, int count) {
        return SentenceParts.newBuilder()
                .addAllFirst(
                        first.stream().limit(MAX_LISTED).map(this::encodePart).toList())
                .setCount(count)
                .build();
    }

    public static ByteString encode(Key key) {
        return ByteString.copyFrom(key.bytes());
    }

    static BlamedClient encode(ClientSnapshot client) {
        return BlamedClient.newBuilder()
                .setAddress(client.address())
                .setOwner(client.owner())
                .setOwners(client.owners())
                .setConnection(client.connection())
                .build();
    }

    EarlierOccurrence encode(Occurrence occurrence) {
        return EarlierOccurrence.newBuilder()
                .setSinceMillis(clock.wallMillisAt(occurrence.sinceNanos()))
                .setUntilMillis(clock.wallMillisAt(occurrence.untilNanos()))
                .setSubject(occurrence.subject())
                .addAllKeys(
                        occurrence.keys().stream().map(SentenceCodec::encode).toList())
                .build();
    }

    public FindingMessage decode(Sentence sentence) {
        List<Object> parts = decodeAll(sentence.getPartsList());
        return TEXTS.has(sentence.getCode()) && parts.size() == sentence.getPartsCount()
                ? new FindingMessage(sentence.getCode(), parts)
                : FindingMessage.of("verbatim", sentence.getEnglish());
    }

    /** Leaves out the parts that this version does not know. */
    private List<Object> decodeAll(List<SentencePart> parts) {
        return parts.stream().<Object>flatMap(part -> decodePart(part).stream()).toList();
    }

    private Optional<?> decodePart(SentencePart part) {
        return switch (part.getValueCase()) {
            case TEXT -> Optional.of(part.getText());
            case COUNT -> Optional.of(part.getCount());
            case FIGURE -> Optional.of(part.getFigure()).filter(Double::isFinite);
            case SHARE -> Optional.of(part.getShare()).filter(Double::isFinite).map(FindingMessage::share);
            case DURATION_NANOS -> Optional.of(FindingMessage.span(bounded(part.getDurationNanos())));
            case TIME_MILLIS -> Optional.of(FindingMessage.time(clock.nanosAt(part.getTimeMillis())));
            case KEY -> Plausible.key(part.getKey());
            case PATTERN -> Optional.of(new KeyPattern(part.getPattern()));
            case HOST -> Optional.of(new Subject.OfAddress(part.getHost()));
            case CLIENT -> Optional.of(decode(part.getClient()));
            case OCCURRENCE -> Optional.of(decode(part.getOccurrence()));
            case LIST ->
                Optional.of(new FindingMessage.FirstOf(
                        decodeAll(part.getList().getFirstList()),
                        Math.clamp(part.getList().getCount(), 0, MAX_LIST_LENGTH)));
            case PROBLEM -> Optional.of(decodeProblem(part.getProblem(), 0));
            case VALUE_NOT_SET -> Optional.empty();
        };
    }

    public static long bounded(long nanos) {
        return Math.clamp(nanos, -MAX_NANOS, MAX_NANOS);
    }

    private static Problem decodeProblem(Sentence stored, int depth) {
        String english = KeyText.escaped(stored.getEnglish());
        if (depth == ProblemDecoder.MAX_DEPTH) {
            return Problem.verbatim(english);
        }
        List<Object> parts = stored.getPartsList().stream()
                .<Object>map(part -> part.hasProblem()
                        ? decodeProblem(part.getProblem(), depth + 1)
                        : KeyText.escaped(part.getText()))
                .toList();
        return StoredProblems.DECODER.fromCode(stored.getCode(), parts, english);
    }

    static List<Key> decodeKeys(Collection<ByteString> all) {
        return all.stream().flatMap(bytes -> Plausible.key(bytes).stream()).toList();
    }

    static ClientSnapshot decode(BlamedClient client) {
        String address = client.getAddress();
        return new ClientSnapshot(
                FOREIGN_CLIENT,
                address,
                client.getConnection(),
                client.getOwner(),
                client.getOwners(),
                address.isEmpty()
                        ? new Subject.OfOwner(client.getOwner())
                        : new Subject.OfAddress(ClientId.hostOf(address)));
    }

    Occurrence decode(EarlierOccurrence stored) {
        return new Occurrence(
                clock.nanosAt(stored.getSinceMillis()),
                clock.nanosAt(stored.getUntilMillis()),
                stored.getSubject(),
                decodeKeys(stored.getKeysList()));
    }
}
