/// The program that runs a declarative client on a simulated host. It is loaded like a user's
/// program, so it must not use other classes of Faultline.
package io.faultline.driver;
