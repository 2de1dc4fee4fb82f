package io.ticketing.app.operations.settings.names;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.problem.InvalidValue;
import java.nio.charset.Charset;
import java.util.List;

/**
 * Decodes the bytes of a file that maps key prefixes and addresses to service names. In western locales Excel saves
 * plain CSV as Windows-1252, so lines that are not valid UTF-8 are decoded as Windows-1252, with a warning.
 * {@link TextFile} does not guess encodings, because a wrong guess would corrupt a token; here it would only garble a
 * name.
 */
final class NamesEncoding {
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    /** The magic bytes of .xlsx and .ods files, and those of .xls files. */
    private static final List<String> WORKBOOKS = List.of("PK\3\4", "\320\317\21\340");

    private NamesEncoding() {}

    static String decode(byte[] bytes, NamesCollector collector) throws UnreadableText {
        String raw = new String(bytes, ISO_8859_1);
        if (WORKBOOKS.stream().anyMatch(raw::startsWith)) {
            throw new InvalidValue(AppProblem.of("names.workbook"));
        }
        try {
            return TextFile.decode(bytes);
        } catch (UnreadableText notUnicode) {
            // Zero bytes indicate a binary file or damaged UTF-16.
            if (raw.indexOf(0) >= 0) {
                throw notUnicode;
            }
            return TextFile.decode(decodeByLine(raw, collector).getBytes(UTF_8));
        }
    }

    /** Detects the encoding of each line separately, because different programs may have written to the file. */
    private static String decodeByLine(String raw, NamesCollector collector) {
        StringBuilder text = new StringBuilder();
        List<String> lines = raw.lines().toList();
        boolean hasWarned = false;
        for (int i = 0; i < lines.size(); i++) {
            byte[] bytes = lines.get(i).getBytes(ISO_8859_1);
            String line = new String(bytes, UTF_8);
            if (line.indexOf('\uFFFD') >= 0) {
                line = new String(bytes, WINDOWS_1252);
                if (!hasWarned) {
                    hasWarned = true;
                    collector.warn(i + 1, AppProblem.of("names.encoding"));
                    collector.forbidRewriting();
                }
            }
            text.append(i == 0 ? "" : "\n").append(line);
        }
        return text.toString();
    }
}
