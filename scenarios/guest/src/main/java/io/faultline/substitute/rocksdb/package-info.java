/// A Java implementation of the native methods of rocksdbjni. The program keeps its own
/// `org.rocksdb` classes, whose native methods are rewritten to call
/// [io.faultline.substitute.rocksdb.RocksDbLibrary].
///
/// All data is held in memory. The files have their own format, but are written and synced when
/// RocksDB writes and syncs its write-ahead log, tables and manifest.
///
/// The classes run in the class loaders of programs, so of Faultline they may use only the JDK
/// patch.
package io.faultline.substitute.rocksdb;
