/// Builds the patched JDK: rewrites the classes of the installed JDK so that threads, clocks, files
/// and sockets go through the simulation, and adds the classes of `src/jdk`.
///
/// Only bytecode transformations belong here; nothing in this package runs during a simulation,
/// except when program classes are loaded.
package io.faultline.model.runtime.patch;
