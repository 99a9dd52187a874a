/// What the supervisor needs from Linux on any processor. Each supported processor has a package
/// that provides an [io.faultline.supervisor.arch.Architecture], and no other code names one.
package io.faultline.supervisor.arch;
