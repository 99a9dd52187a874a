/// Servers that stand in for PostgreSQL and Redis. They run as programs on simulated hosts, with a
/// class path of their own, so they must not use any other package of Faultline.
package io.faultline.substitute;
