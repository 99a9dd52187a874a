package io.faultline.scenario.format;

import io.faultline.model.Setting;
import io.faultline.model.Shorthand;
import io.faultline.model.cluster.NodeId;

import java.util.Map;
import java.util.Optional;

/// The settings of a CSV file that a scenario gives instead of an inline list, such as a recorded
/// failure log: how to interpret its times and host names. A scenario may give just the file name.
@Shorthand("name")
public record TableFile(
        @Setting("the name of the file, relative to this file") String name,
        @Setting(value = "the unit of times that are written without one", byDefault = "s")
                TimeUnit unit,
        @Setting(
                        "the date or number in the file that corresponds to the start of the fault;"
                            + " default: the earliest time if times are dates or Unix timestamps,"
                            + " otherwise 0")
                Optional<Literal> start,
        @Setting("the node for each host in the file; default: n0, n1, … in order of appearance")
                Map<String, NodeId> hosts,
        @Setting("the encoding of the file, such as windows-1252; default: UTF-8")
                Optional<String> encoding) {}
