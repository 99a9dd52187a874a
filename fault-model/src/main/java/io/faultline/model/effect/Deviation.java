package io.faultline.model.effect;

import java.util.List;
import java.util.Optional;

/// How the effects of a step differ from each result that it may have, by target.
///
/// @param fromComplete the differences from all of its usual effects
/// @param fromNone those from no effect; empty if the step was acknowledged

public record Deviation(List<Difference> fromComplete, Optional<List<Difference>> fromNone) {}
