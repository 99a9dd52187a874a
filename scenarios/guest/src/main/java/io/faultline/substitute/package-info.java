/// Substitutes for PostgreSQL, Redis and RocksDB. They run on simulated hosts, in the class loaders
/// of programs, so they must not use any other package of Faultline.
package io.faultline.substitute;
