package io.ticketing.app.cli.base.arguments;

import io.ticketing.file.PathText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the value of any option or parameter that is a path. */
public class PathArgument implements ITypeConverter<Path> {
    @Override
    public final Path convert(String text) {
        try {
            return read(text);
        } catch (InvalidPathException bad) {
            throw new TypeConversionException(sentence(bad));
        }
    }

    Path read(String text) {
        return PathText.read(text);
    }

    public static String sentence(InvalidPathException bad) {
        return bad.getInput() + " is not a valid path: " + bad.getReason() + ".";
    }

    /** Parses the path of a node's data directory. */
    public static final class DataDirectory extends PathArgument {
        @Override
        Path read(String text) {
            return PathText.readDataDirectory(text, Path.of(""));
        }
    }
}
