package io.faultline.toolchain;

import io.faultline.model.Setting;
import io.faultline.model.Shorthand;

import java.util.Optional;
import java.util.stream.Stream;

/// An entry of a scenario's `libraries` list: a Maven artifact, or a BOM or an exclusion that
/// applies to the whole list.
@Shorthand("artifact")
public record Library(
        @Setting(
                        "a library as group:artifact:version, or as group:artifact if a BOM in the"
                                + " list has its version; default: none")
                Optional<String> artifact,
        @Setting(
                        "a bill of materials as group:artifact:version, which sets the versions of"
                                + " the dependencies that it lists; default: none")
                Optional<String> bom,
        @Setting(
                        "a transitive dependency to leave out, as group:artifact; either part may"
                                + " be *; default: none")
                Optional<String> exclude) {

    private static final String COORDINATE_PART = "[\\w.-]+";
    private static final String PART_OR_WILDCARD = "(" + COORDINATE_PART + "|\\*)";

    public Library {
        if (Stream.of(artifact, bom, exclude).filter(Optional::isPresent).count() != 1) {
            throw new IllegalArgumentException(
                    "an entry of libraries must have exactly one of artifact, bom and exclude; a"
                        + " BOM or an exclusion is an entry of its own, and applies to the whole"
                        + " list");
        }
        requireMatch(
                artifact,
                COORDINATE_PART + "(:" + COORDINATE_PART + "){1,2}",
                "a library must be group:artifact:version, as in"
                        + " org.apache.zookeeper:zookeeper:3.10.0");
        requireMatch(
                bom,
                COORDINATE_PART + "(:" + COORDINATE_PART + "){2}",
                "bom must be group:artifact:version, as in org.eclipse.jetty:jetty-bom:12.1.16");
        requireMatch(
                exclude,
                PART_OR_WILDCARD + ":" + PART_OR_WILDCARD,
                "exclude must be group:artifact without a version, as in"
                        + " ch.qos.logback:logback-classic or ch.qos.logback:*");
    }

    private static void requireMatch(Optional<String> value, String pattern, String requirement) {
        if (value.isPresent() && !value.get().matches(pattern)) {
            throw new IllegalArgumentException("%s; got '%s'".formatted(requirement, value.get()));
        }
    }
}
