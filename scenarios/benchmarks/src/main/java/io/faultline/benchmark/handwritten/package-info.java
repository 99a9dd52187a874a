/// The examples of entities as someone would simulate them without a framework. They record nothing
/// and have few kinds of fault, so they bound what a seed must cost.
package io.faultline.benchmark.handwritten;
