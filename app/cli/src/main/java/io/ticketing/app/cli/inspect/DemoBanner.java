package io.ticketing.app.cli.inspect;

import java.util.ArrayList;
import java.util.List;

/** What the demo shows above its live table, which hides everything that was printed before. */
record DemoBanner(DemoIntroduction introduction, LiveFindings findings) implements TerminalWatch.Banner {
    @Override
    public List<String> lines(int columns, int rows) {
        List<String> lines = new ArrayList<>(introduction.lines(columns));
        lines.add("");
        lines.addAll(findings.lines(columns, rows - lines.size() - 1));
        lines.add("");
        return lines;
    }
}
