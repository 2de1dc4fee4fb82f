package io.ticketing.app.cli.base.arguments;

import io.ticketing.app.operations.platform.words.UnsignedText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a fencing token or an owner id: an unsigned 64-bit number, in decimal or in hexadecimal with the prefix 0x.
 */
public final class UnsignedArgument implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        return UnsignedText.parse(text)
                .orElseThrow(() -> new TypeConversionException(
                        "The value must be a number from 0 to 18446744073709551615, not \"" + text + "\"."));
    }
}
