package io.faultline.benchmark;

/// The heartbeat topologies (which node monitors which) that the scale benchmark measures, each
/// with its failure detector settings and its largest cluster size.
enum HeartbeatTopology {
    COORDINATOR("coordinator", timeoutDetector("coordinator"), 100_000),
    TREE("tree, fan-out 100", timeoutDetector("{ kind: tree, fanOut: 100 }"), 100_000),
    RING("ring of 3", timeoutDetector("{ kind: ring, neighbours: 3 }"), 100_000),
    FULL_MESH("full mesh", timeoutDetector("full-mesh"), 1_000),
    VIEWS("views, 9 rings, 10 rounds a second", "{ kind: views, tolerance: 4 }", 10_000);

    private final String title;
    private final String detectorSettings;
    private final int maxClusterSize;

    /// @param detectorSettings the detector settings, in scenario file syntax
    /// @param maxClusterSize the largest number of shards to measure
    HeartbeatTopology(String title, String detectorSettings, int maxClusterSize) {
        this.title = title;
        this.detectorSettings = detectorSettings;
        this.maxClusterSize = maxClusterSize;
    }

    private static String timeoutDetector(String watch) {
        return "{ kind: heartbeat-timeout, heartbeat: 500ms, watch: " + watch + " }";
    }

    String detectorSettings() {
        return detectorSettings;
    }

    int maxClusterSize() {
        return maxClusterSize;
    }

    @Override
    public String toString() {
        return title;
    }
}
