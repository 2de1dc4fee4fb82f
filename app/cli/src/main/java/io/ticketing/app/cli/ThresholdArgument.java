package io.ticketing.app.cli;

import io.ticketing.app.threshold.Threshold;
import io.ticketing.app.threshold.ThresholdReader;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a threshold, and says what is wrong with one that is none. */
final class ThresholdArgument implements ITypeConverter<Threshold> {
    @Override
    public Threshold convert(String text) {
        return switch (ThresholdReader.read(text)) {
            case ThresholdReader.Reading.Readable(Threshold threshold) -> threshold;
            case ThresholdReader.Reading.Unreadable unreadable ->
                throw new TypeConversionException(unreadable.sentence());
        };
    }
}
