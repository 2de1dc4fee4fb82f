package io.ticketing.app.names;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ticketing.app.words.AppProblem;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.problem.InvalidValue;
import java.nio.charset.Charset;
import java.util.List;

/**
 * Decodes a file of names. Excel's plain CSV is Windows-1252 in western countries, so lines that are not UTF-8 are read as that,
 * with a warning. {@link TextFile} does not guess, because a wrong guess would change a token; here it only garbles a name.
 */
final class NamesEncoding {
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    /** The first bytes of .xlsx and .ods files, and of .xls files. */
    private static final List<String> WORKBOOKS = List.of("PK\3\4", "\320\317\21\340");

    private NamesEncoding() {}

    static String decode(byte[] bytes, NamesReading reading) throws UnreadableText {
        String raw = new String(bytes, ISO_8859_1);
        if (WORKBOOKS.stream().anyMatch(raw::startsWith)) {
            throw new InvalidValue(AppProblem.of("names.workbook"));
        }
        try {
            return TextFile.decode(bytes);
        } catch (UnreadableText notUnicode) {
            // Zero bytes belong to a binary file or to damaged UTF-16.
            if (raw.indexOf(0) >= 0) {
                throw notUnicode;
            }
            return TextFile.decode(decodeByLine(raw, reading).getBytes(UTF_8));
        }
    }

    /** Each line has its own encoding, because two programs may have written to the file. */
    private static String decodeByLine(String raw, NamesReading reading) {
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
                    reading.warn(i + 1, AppProblem.of("names.encoding"));
                    reading.forbidRewriting();
                }
            }
            text.append(i == 0 ? "" : "\n").append(line);
        }
        return text.toString();
    }
}
