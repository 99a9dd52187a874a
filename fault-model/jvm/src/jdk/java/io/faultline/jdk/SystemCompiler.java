package io.faultline.jdk;

/// Makes `ToolProvider.getSystemJavaCompiler` return null in simulated programs, as on a JRE. The
/// JDK's compiler would share its static state with other processes and earlier runs.
public final class SystemCompiler {

    private SystemCompiler() {}

    @InPlaceOf(type = "javax.tools.ToolProvider", in = InPlaceOf.PROGRAMS_ONLY)
    public static Object getSystemJavaCompiler() {
        Limitations.recordRefusal(
                Limitations.Kind.TOOL,
                "needs the JDK's compiler, which its simulated host does not have; compile that"
                        + " code ahead of time, or use a compiler library such as ECJ or Janino",
                new UnsupportedOperationException());
        return null;
    }
}
