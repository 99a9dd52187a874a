package io.faultline.scenario.entity;

/// A user's class with the simple name of the one in which the network delivers a message.
record Envelope(int call) {}
