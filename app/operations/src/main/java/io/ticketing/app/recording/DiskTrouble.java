package io.ticketing.app.recording;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Why a file cannot be written or read, as people say it. */
public final class DiskTrouble {
    private DiskTrouble() {}

    /** The cause without the file's name, which whoever tells it names anyway. */
    public static String cause(IOException failed) {
        return switch (failed) {
            case AccessDeniedException _ -> "it may not be written";
            case NoSuchFileException _ -> "the folder is not there";
            case FileSystemException system when system.getReason() != null -> system.getReason();
            default -> failed.getMessage() == null ? failed.toString() : failed.getMessage();
        };
    }
}
