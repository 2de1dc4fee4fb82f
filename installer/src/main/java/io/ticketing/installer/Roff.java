package io.ticketing.installer;

import java.util.List;

/** Writes a man page with the basic macros of man(7), and escapes all text. */
final class Roff {
    private final StringBuilder page = new StringBuilder();

    /** Writes the title and turns off justification, which does not work for lines with long options. */
    Roff title(String name, String version) {
        request(".TH", name, "1", "", version, "User Commands");
        page.append(".ad l\n");
        return this;
    }

    Roff section(String heading) {
        return request(".SH", heading);
    }

    Roff subsection(String heading) {
        return request(".SS", heading);
    }

    /** Writes a paragraph that is wrapped to the width of the terminal. */
    Roff paragraph(String text) {
        page.append(".PP\n");
        return text(text);
    }

    /** Writes a name in bold, with its description below it. */
    Roff term(String name, String text) {
        page.append(".TP\n.B ").append(escaped(name)).append('\n');
        return text(text);
    }

    /** Writes lines that are not wrapped. */
    Roff lines(List<String> lines) {
        page.append(".PP\n.nf\n");
        lines.forEach(this::text);
        page.append(".fi\n");
        return this;
    }

    Roff text(String text) {
        page.append(escaped(text)).append('\n');
        return this;
    }

    @Override
    public String toString() {
        return page.toString();
    }

    private Roff request(String name, String... arguments) {
        page.append(name);
        for (String argument : arguments) {
            page.append(" \"").append(escaped(argument).replace("\"", "\\(dq")).append('"');
        }
        page.append('\n');
        return this;
    }

    /**
     * Escapes text for roff. A leading period or apostrophe would start a roff command, and a plain hyphen would be
     * typeset as a dash that cannot be pasted into a shell.
     */
    private static String escaped(String text) {
        String plain = text.replace("\\", "\\e").replace("-", "\\-").replace("…", "...");
        return plain.startsWith(".") || plain.startsWith("'") ? "\\&" + plain : plain;
    }
}
