package io.faultline.kernel;

/// An observation that is a line of text. A run may have millions of them, so a [Trace] keeps all
/// but the first few megabytes in a temporary file. Its other components must have few distinct
/// values.
public interface TextLine extends Observation {

    /// The text, without unpaired surrogates.
    String line();

    /// The same observation with another text.
    TextLine withLine(String other);
}
