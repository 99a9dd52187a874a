/// Main classes that prepare a real backing service on its simulated host, and then start it. They
/// run in the class loaders of programs, so they must not use any other package of Faultline.
package io.faultline.starter;
