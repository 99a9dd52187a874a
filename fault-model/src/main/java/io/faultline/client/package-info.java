/// Test workloads for any service, which log their [calls][Calls] as a history that can be checked.
/// They depend only on the JDK, and run in virtual time as well as against a real service.
package io.faultline.client;
