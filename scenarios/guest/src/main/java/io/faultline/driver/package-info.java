/// The built-in test client: a program that runs on a simulated host and generates load for a
/// client that the scenario declares. It is loaded like a user's program, so it must not use
/// Faultline's internal classes.
package io.faultline.driver;
