package io.ticketing.app.cli.base.terminal;

import java.io.PrintWriter;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Prints text, or JSON with one object on each line. Numbers that may exceed 2^53 are written as JSON strings. */
public final class Printer {
    private final PrintWriter out;
    private final boolean json;

    public Printer(PrintWriter out, boolean json) {
        this.out = out;
        this.json = json;
    }

    public boolean isJson() {
        return json;
    }

    /**
     * Prints the sentence in text mode and the fields in JSON mode.
     *
     * @param fields names and values, alternating
     */
    public void print(String sentence, Object... fields) {
        out.println(json ? JsonMapper.shared().writeValueAsString(object(fields)) : sentence);
        out.flush();
    }

    /** Prints a line of text, even in JSON mode. */
    public void line(String words) {
        out.println(words);
        out.flush();
    }

    /** Prints the lines and flushes once at the end. */
    public void lines(Stream<String> lines) {
        lines.forEachOrdered(line -> out.print(line + System.lineSeparator()));
        out.flush();
    }

    /** Returns whether writing has failed, for example because the pipe was closed. */
    public boolean isClosed() {
        return out.checkError();
    }

    public static Map<String, @Nullable Object> object(Object... fields) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            object.put((String) fields[i], fields[i + 1]);
        }
        return object;
    }

    public void document(Object document) {
        out.println(JsonMapper.shared().writeValueAsString(document));
        out.flush();
    }

    /**
     * Prints a JSON array one element at a time, because building the array for a million keys would take gigabytes.
     */
    public void list(Stream<?> elements) {
        out.print('[');
        for (Iterator<?> each = elements.iterator(); each.hasNext(); ) {
            out.print(JsonMapper.shared().writeValueAsString(each.next()));
            out.print(each.hasNext() ? "," : "");
        }
        line("]");
    }

    /** Returns the components of a record as a map from name to value. */
    public static Map<String, Object> fields(Record record) {
        return JsonMapper.shared().convertValue(record, new TypeReference<>() {});
    }
}
