/// A server that speaks PostgreSQL's protocol and dialect over an in-memory H2 database.
///
/// H2 evaluates one statement at a time and never waits. Lock waits, deadlock detection, upserts,
/// transactional DDL and durability are implemented here, to match PostgreSQL.
package io.faultline.substitute.postgres;
