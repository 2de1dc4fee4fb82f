package io.ticketing.app.console.views.actions.audit;

import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;

/**
 * The requests in the audit file at one moment. This record is immutable.
 *
 * @param rows the requests, newest first
 * @param unreadableLines the number of lines that could not be parsed
 * @param isCut whether the file has older requests than those that were read
 * @param failure why the file could not be read
 * @param stamp the size and the time of the file that was read, or an empty string if none was
 */
public record AuditContent(
        List<AuditRow> rows, int unreadableLines, boolean isCut, Optional<Problem> failure, String stamp) {
    /** The content of a file that does not exist. */
    public static final AuditContent NONE = new AuditContent(List.of(), 0, false, Optional.empty(), "");

    /** Returns what the file contains now, and reads it only if it has changed. This method blocks. */
    public AuditContent refreshed(AuditFile file) {
        try {
            BasicFileAttributes facts = Files.readAttributes(file.path(), BasicFileAttributes.class);
            String now = facts.size() + " " + facts.lastModifiedTime();
            if (now.equals(stamp)) {
                return this;
            }
            AuditFile.Trail trail = file.read();
            return new AuditContent(AuditRow.of(trail.lines()), trail.unreadable(), trail.cut(), Optional.empty(), now);
        } catch (NoSuchFileException absent) {
            return NONE;
        } catch (IOException failed) {
            return new AuditContent(
                    List.of(), 0, false, Optional.of(AppProblem.of("file.unreadable", file.path(), failed)), "");
        }
    }
}
