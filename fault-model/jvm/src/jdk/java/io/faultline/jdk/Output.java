package io.faultline.jdk;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Gives each simulated program its own `System.out`, `System.err` and `System.in`. An instance
/// holds one output stream; the static methods replace the accesses to `System`.
public final class Output {

    /// The stream that the program has set; initially one that writes to the [Platform].
    PrintStream stream;

    Output(SimulatedJvm jvm, boolean isError) {
        this.stream = new PrintStream(new Sink(jvm, isError), true, StandardCharsets.UTF_8);
    }

    private static final class Sink extends OutputStream {
        private final SimulatedJvm jvm;
        private final boolean isError;

        Sink(SimulatedJvm jvm, boolean isError) {
            this.jvm = jvm;
            this.isError = isError;
        }

        @Override
        public void write(int one) {
            jvm.print(new byte[] {(byte) one}, isError);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            jvm.print(Arrays.copyOfRange(bytes, from, from + length), isError);
        }
    }

    @InPlaceOf(System.class)
    public static PrintStream out() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? System.out : jvm.out().stream;
    }

    @InPlaceOf(System.class)
    public static PrintStream err() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? System.err : jvm.err().stream;
    }

    /// Returns the program's standard input, which is initially empty.
    @InPlaceOf(System.class)
    public static InputStream in() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? System.in : jvm.in;
    }

    @InPlaceOf(value = System.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static void setIn(InputStream stream) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            System.setIn(stream);
        } else {
            jvm.in = stream;
        }
    }

    @InPlaceOf(value = System.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static void setOut(PrintStream stream) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            System.setOut(stream);
        } else {
            jvm.out().stream = stream;
        }
    }

    @InPlaceOf(value = System.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static void setErr(PrintStream stream) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            System.setErr(stream);
        } else {
            jvm.err().stream = stream;
        }
    }
}
