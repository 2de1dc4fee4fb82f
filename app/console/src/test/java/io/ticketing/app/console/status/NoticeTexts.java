package io.ticketing.app.console.status;

import java.util.List;

/** Lets tests in other packages read notices without a window. */
public final class NoticeTexts {
    private NoticeTexts() {}

    public static List<String> of(NoticeLog log) {
        return log.recent().stream().map(NoticeLog.Notice::text).toList();
    }
}
