/// A server that answers Redis commands with jedis-mock, and adds Redis's default persistence.
package io.faultline.substitute.redis;
