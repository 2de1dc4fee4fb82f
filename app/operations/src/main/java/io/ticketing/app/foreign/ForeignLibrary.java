package io.ticketing.app.foreign;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A library of the system, called without one of our own between. */
@SuppressWarnings("restricted")
public final class ForeignLibrary {
    /** More than any secret or message has. */
    private static final long LONGEST_TEXT_BYTES = 1 << 16;

    private final SymbolLookup symbols;

    /**
     * Loads it.
     *
     * @throws IllegalArgumentException if this system does not have it
     */
    public ForeignLibrary(String name) {
        this(SymbolLookup.libraryLookup(name, Arena.global()));
    }

    private ForeignLibrary(SymbolLookup symbols) {
        this.symbols = symbols;
    }

    /** The C library, whatever its file is called here. */
    public static ForeignLibrary standard() {
        return new ForeignLibrary(Linker.nativeLinker().defaultLookup());
    }

    /** A function of it, or of what it loads itself. */
    public record Function(MethodHandle handle) {
        public int number(@Nullable Object... arguments) {
            return (int) call(arguments);
        }

        public MemorySegment address(@Nullable Object... arguments) {
            return (MemorySegment) call(arguments);
        }

        @SuppressWarnings({"NullAway", "IllegalCatch"})
        public Object call(@Nullable Object... arguments) {
            try {
                return handle.invokeWithArguments(arguments);
            } catch (RuntimeException | Error bug) {
                throw bug;
            } catch (Throwable checked) {
                throw new IllegalStateException("A foreign function throws nothing.", checked);
            }
        }
    }

    /** Where a function or a variable is. */
    public MemorySegment symbol(String name) {
        return symbols.find(name)
                .orElseThrow(() -> new IllegalArgumentException("The system's library has no " + name + "."));
    }

    public Function returningNumber(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.of(ValueLayout.JAVA_INT, arguments));
    }

    public Function returningAddress(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.of(ValueLayout.ADDRESS, arguments));
    }

    public Function returningNothing(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.ofVoid(arguments));
    }

    public Function function(String name, FunctionDescriptor shape, Linker.Option... options) {
        return new Function(Linker.nativeLinker().downcallHandle(symbol(name), shape, options));
    }

    /** The text that ends with NUL there. */
    public static String text(MemorySegment at) {
        return at.reinterpret(LONGEST_TEXT_BYTES).getString(0);
    }

    /** The text of this many bytes there. */
    public static String text(MemorySegment at, long bytes) {
        return new String(at.reinterpret(bytes).toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8);
    }

    public static boolean isNull(MemorySegment address) {
        return address.address() == 0;
    }
}
