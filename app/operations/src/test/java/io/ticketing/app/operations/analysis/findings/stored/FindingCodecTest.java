package io.ticketing.app.operations.analysis.findings.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Brief;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.checks.Symptom;
import io.ticketing.app.operations.analysis.findings.generator.PlayedRun;
import io.ticketing.app.operations.analysis.findings.generator.Sampling;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.findings.generator.Stories;
import io.ticketing.app.operations.analysis.findings.generator.Story;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.DiagnosisEntry;
import io.ticketing.observer.proto.ExaminedPeriod;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.Sentence;
import io.ticketing.observer.proto.SentencePart;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import io.ticketing.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FindingCodecTest {
    private static final ClockMapping CLOCK = new ClockMapping(0, 1_800_000_000_000L);
    private static final List<String> CODES =
            ResourceBundle.getBundle(Finding.class.getPackageName() + ".strings", Locale.ROOT).keySet().stream()
                    .sorted()
                    .toList();

    private final Locale locale = Locale.getDefault();
    private final FindingCodec codec = new FindingCodec(CLOCK);
    private final FindingFormatter formatter = new FindingFormatter(NameTable.EMPTY, CLOCK);

    @AfterEach
    void restoreLanguage() {
        Locale.setDefault(locale);
    }

    @Test
    void aHangReadsTheSameAfterARoundTrip() {
        assertThat(compareFindingsOf(Stories.named("hanging-holder"))).isPositive();
    }

    @Test
    @Tag("exhaustive")
    void everyStorysFindingsReadTheSameAfterARoundTrip() {
        Stories.chosen().forEach(this::compareFindingsOf);
    }

    private int compareFindingsOf(Story story) {
        List<Finding> all = PlayedRun.of(story, 0, Sampling.HISTORY).checkup().looks().stream()
                .flatMap(look -> look.findings().stream())
                .toList();
        for (int index = 0; index < all.size(); index += 7) {
            Finding finding = all.get(index);
            FindingEntry entry = codec.encode(finding);
            if (FindingCodec.keepsAllHoldsOf(finding, entry)) {
                Finding read =
                        codec.decode(reparsed(entry), heldKeysOf(finding)).orElseThrow();
                assertThat(read.nextStep()).as(story.name()).isEqualTo(finding.nextStep());
                assertThat(read.chart().map(FindingCodecTest::shapeOf))
                        .isEqualTo(finding.chart()
                                .filter(chart -> !chart.series().values().isEmpty())
                                .map(FindingCodecTest::shapeOf));
                assertThat(read.evidence().toString())
                        .isEqualTo(finding.evidence().toString());
                for (Locale language : List.of(Locale.GERMAN, locale)) {
                    Locale.setDefault(language);
                    assertThat(wordsOf(read)).as(story.name()).isEqualTo(wordsOf(finding));
                }
            }
        }
        return all.size();
    }

    private static FindingEntry reparsed(FindingEntry entry) {
        try {
            return FindingEntry.parseFrom(entry.toByteArray());
        } catch (InvalidProtocolBufferException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    private static Map<Key, ReportedKey> heldKeysOf(Finding finding) {
        return finding.nextStep() instanceof NextStep.Release release
                ? Stream.concat(release.keys().stream(), release.probable().stream())
                        .collect(Collectors.toMap(ReportedKey::key, key -> key, (first, _) -> first))
                : Map.of();
    }

    private List<String> wordsOf(Finding finding) {
        List<String> words = new ArrayList<>();
        for (FindingFormatter each : List.of(formatter, formatter.besideFigures())) {
            Brief brief = each.brief(finding);
            words.addAll(List.of(
                    each.title(finding),
                    each.subject(finding),
                    each.summary(finding),
                    each.harm(finding).orElse(""),
                    brief.lead().plain(),
                    brief.caveats().plain(),
                    each.linkedAdvice(finding).plain(),
                    each.period(finding),
                    each.ending(finding),
                    each.step(finding.nextStep())));
        }
        return words;
    }

    @Test
    void aReleaseIsOfferedOnlyForHoldsThatStillHaveTheirKeys() {
        ReportedKey kept = Observed.held("a", 1, 0);
        FindingEntry entry = codec.encode(hangOf(List.of(kept, Observed.held("b", 2, 0))));
        ReportedKey next = Observed.held("b", 3, 0);

        assertThat(codec.decode(entry, Map.of(kept.key(), kept, next.key(), next))
                        .orElseThrow()
                        .nextStep())
                .isEqualTo(new NextStep.Release(List.of(kept)));
        Finding outdated = codec.decode(entry, Map.of(next.key(), next)).orElseThrow();
        assertThat(outdated.nextStep()).isInstanceOf(NextStep.ShowTimeline.class);
        assertThat(formatter.advice(outdated)).contains("no longer applies");
    }

    @Test
    void aDiagnosisThatLacksHoldsOrFindingsFitsAndIsNotWhole() {
        List<ReportedKey> many = IntStream.range(1, 202)
                .mapToObj(token -> Observed.held("k".repeat(120) + token, token, 0))
                .toList();
        Finding large = hangOf(many.subList(0, 100));

        assertThat(entryOf(List.of(large)).getWhole()).isTrue();
        assertThat(entryOf(List.of(hangOf(many))).getWhole()).isFalse();
        DiagnosisEntry crowded = entryOf(Stream.generate(() -> large).limit(20).toList());
        assertThat(crowded.getWhole()).isFalse();
        assertThat(crowded.getSerializedSize()).isLessThan(JournalRules.MAX_ENTRY_BYTES);
    }

    private static DiagnosisEntry entryOf(List<Finding> active) {
        Scene scene = new Scene();
        scene.run(2);
        DiagnosisScope live = scene.assess().diagnosis().scope();
        return new DiagnosisCodec(CLOCK)
                .encode(new Diagnosis(active, List.of(), 0, live), DeclaredKeys.NONE)
                .orElseThrow();
    }

    private static Finding hangOf(List<ReportedKey> held) {
        return new Symptom(FindingKind.HANGING_HOLDER, "", Severity.WARNING, 0)
                .keys(held.stream().map(ReportedKey::key).toList())
                .addSentence("hanging.waits")
                .withAdvice(new NextStep.Release(held), "hanging.advice", FindingMessage.span(0))
                .describe();
    }

    @Test
    void aSentenceOfANewerVersionIsShownInEnglish() {
        Sentence.Builder sentence = Sentence.newBuilder().setEnglish("It is\nnew.");
        SentenceCodec sentences = new SentenceCodec(CLOCK);

        assertThat(Stream.of(
                                sentence.clone().setCode("unheard.of"),
                                sentence.clone().setCode("hanging.usual").addParts(SentencePart.getDefaultInstance()))
                        .map(unknown -> formatter.formatSentence(sentences.decode(unknown.build()))))
                .containsOnly(KeyText.escaped("It is\nnew."));
    }

    @Test
    void anyEntryCanBeShown() {
        ReportedKey held = Observed.held("k", 1, 0);
        Seeds.each(Seeds.first(300), seed -> {
            Random random = new Random(seed);
            FindingEntry.Builder entry = ((FindingEntry) any(FindingEntry.newBuilder(), random, 0))
                    .toBuilder()
                            .setKind(Seeds.oneOf(random, List.of(FindingKind.values()))
                                    .id())
                            .setSeverity(Seeds.oneOf(random, List.of(Severity.values()))
                                    .id());
            entry.getStepBuilder()
                    .setKind(Seeds.oneOf(random, List.of("release", "release", "timeline", "pattern", "keys", "")));
            entry.getStepBuilder()
                    .addHoldsBuilder()
                    .setKey(SentenceCodec.encode(held.key()))
                    .setFencingToken(1);

            Finding finding =
                    codec.decode(entry.build(), Map.of(held.key(), held)).orElseThrow();

            assertThat(wordsOf(finding)).doesNotContainNull();
            assertThat(wordsOf(finding.withoutLocks(1))).doesNotContainNull();
            var _ = finding.isAbout(new Subject.OfKey(held.key())) || finding.isAbout(new Subject.OfAddress("k"));
            assertThat(codec.encode(finding).getKind()).isEqualTo(entry.getKind());
            DiagnosisScope scope =
                    new DiagnosisCodec(CLOCK).decode((ExaminedPeriod) any(ExaminedPeriod.newBuilder(), random, 0));
            assertThat(formatter.scope(scope)).isNotEmpty();
        });
    }

    @Test
    void anySentenceCanContinueAnother() {
        for (String code : CODES) {
            FindingEntry.Builder entry =
                    FindingEntry.newBuilder().setKind("leak").setSeverity("warning");
            entry.addSummaryBuilder().setCode(code);
            entry.addSummaryBuilder().setCode(code);

            assertThat(formatter
                            .besideFigures()
                            .lead(codec.decode(entry.build(), Map.of()).orElseThrow()))
                    .isNotNull();
        }
    }

    private static Message any(Message.Builder message, Random random, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            int count = depth > 3 ? 0 : random.nextInt(field.isRepeated() ? 4 : 2);
            for (int index = 0; index < (field.getName().equals("code") ? 1 : count); index++) {
                Object value = anyValue(message, field, random, depth);
                var _ = field.isRepeated() ? message.addRepeatedField(field, value) : message.setField(field, value);
            }
        }
        return message.build();
    }

    private static Object anyValue(Message.Builder message, FieldDescriptor field, Random random, int depth) {
        String text = Seeds.oneOf(random, List.of("", "k", "*", ":", "[", "{0}", "a. b", "\u0001\n", "heldSeconds"));
        return switch (field.getJavaType()) {
            case INT -> Seeds.oneOf(random, List.of(0, 1, 4, -1, Integer.MAX_VALUE));
            case LONG -> Seeds.oneOf(random, List.of(0L, 1L, -1L, Long.MIN_VALUE, Long.MAX_VALUE));
            case DOUBLE -> Seeds.oneOf(random, List.of(0.0, -1.0, Double.NaN, Double.MAX_VALUE, -Double.MAX_VALUE));
            case FLOAT -> Seeds.oneOf(random, List.of(0f, -1f, Float.NaN, Float.MAX_VALUE));
            case BOOLEAN -> random.nextBoolean();
            case STRING -> field.getName().equals("code") ? Seeds.oneOf(random, CODES) : text;
            case BYTE_STRING ->
                random.nextInt(5) == 0 ? ByteString.copyFrom(new byte[] {-1}) : ByteString.copyFromUtf8(text);
            case MESSAGE -> any(message.newBuilderForField(field), random, depth + 1);
            default -> field.getDefaultValue();
        };
    }

    private static List<Object> shapeOf(EvidenceChart chart) {
        return List.of(
                chart.metric(),
                chart.reference(),
                chart.series().values().stream().map(Double::floatValue).toList());
    }
}
