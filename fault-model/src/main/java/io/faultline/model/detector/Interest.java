package io.faultline.model.detector;

import io.faultline.model.detector.swim.RetransmitLimit;

/// The scenario setting for when a SWIM member stops gossiping an update: after a number of
/// transmissions ([Counted]) or at random ([Coin]).
public sealed interface Interest extends RetransmitLimit permits Counted, Coin {}
