package io.faultline.kernel;

/// An observation in a trace that carries a line of text, such as program output. A run may have
/// millions of them, so a [Trace] keeps all but the first few megabytes in a temporary file. The
/// observation's other components must have few distinct values.
public interface TextLine extends Observation {

    /// The text, without unpaired surrogates.
    String line();

    /// The same observation with another text.
    TextLine withLine(String other);
}
