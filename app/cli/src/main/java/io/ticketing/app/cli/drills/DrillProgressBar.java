package io.ticketing.app.cli.drills;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.run.DrillPhase;
import io.ticketing.app.drills.run.DrillProgress;
import java.io.PrintWriter;

/**
 * Prints the progress of a drill as one bar for each tenth of a second; a higher bar means more grants. This class is
 * not thread-safe.
 */
final class DrillProgressBar {
    private static final String MARKS = "▁▂▃▄▅▆▇█";
    private static final char NOTHING = '·';

    private final PrintWriter out;
    private String phase = "";
    private long grantsBefore;
    private long max = 1;

    DrillProgressBar(PrintWriter out) {
        this.out = out;
    }

    void show(DrillProgress progress, Fault fault) {
        show(
                progress.phase() == DrillPhase.FAULT
                        ? fault.description()
                        : progress.phase().description(),
                progress.grants());
    }

    private void show(String phaseNow, long grants) {
        if (!phaseNow.equals(phase)) {
            end();
            phase = phaseNow;
            grantsBefore = grants;
            out.println(phase + ":");
        }
        out.print(mark(grants - grantsBefore));
        out.flush();
        grantsBefore = grants;
    }

    private char mark(long grants) {
        max = Math.max(max, grants);
        return grants == 0 ? NOTHING : MARKS.charAt((int) (grants * (MARKS.length() - 1) / max));
    }

    /** Ends the output line of the current phase. */
    void end() {
        if (!phase.isEmpty()) {
            out.println();
            out.flush();
        }
    }
}
