package io.ticketing.app.cli;

import java.io.PrintWriter;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Prints either words or JSON, one object a line. Numbers that may exceed 2^53 are JSON strings. */
final class Printer {
    private final PrintWriter out;
    private final boolean json;

    Printer(PrintWriter out, boolean json) {
        this.out = out;
        this.json = json;
    }

    boolean isJson() {
        return json;
    }

    /** The sentence, or the fields; names and values in turn. */
    void print(String sentence, Object... fields) {
        out.println(json ? JsonMapper.shared().writeValueAsString(object(fields)) : sentence);
        out.flush();
    }

    /** A line of words, in either case. */
    void line(String words) {
        out.println(words);
        out.flush();
    }

    /** Many lines, with one flush. */
    void lines(Stream<String> lines) {
        lines.forEachOrdered(line -> out.print(line + System.lineSeparator()));
        out.flush();
    }

    /** Whether the reader has gone, such as a closed pipe. */
    boolean isClosed() {
        return out.checkError();
    }

    static Map<String, @Nullable Object> object(Object... fields) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            object.put((String) fields[i], fields[i + 1]);
        }
        return object;
    }

    void document(Object document) {
        out.println(JsonMapper.shared().writeValueAsString(document));
        out.flush();
    }

    /** A document that is a list, an element at a time: that of a million keys would take gigabytes. */
    void list(Stream<?> elements) {
        out.print('[');
        for (Iterator<?> each = elements.iterator(); each.hasNext(); ) {
            out.print(JsonMapper.shared().writeValueAsString(each.next()));
            out.print(each.hasNext() ? "," : "");
        }
        line("]");
    }

    /** The components of a record, by their names. */
    static Map<String, Object> fields(Record record) {
        return JsonMapper.shared().convertValue(record, new TypeReference<>() {});
    }
}
