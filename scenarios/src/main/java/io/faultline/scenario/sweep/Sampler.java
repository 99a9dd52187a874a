package io.faultline.scenario.sweep;

import io.faultline.kernel.random.RandomStreams;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;

/// How the points of a sweep are chosen from its axes.
public enum Sampler {
    /// Every value of each axis with every value of the others.
    GRID {
        @Override
        public List<SequencedMap<String, String>> points(List<Axis> axes, long seed) {
            List<SequencedMap<String, String>> points = List.of(new LinkedHashMap<>());
            for (var axis : axes) {
                var longer = new ArrayList<SequencedMap<String, String>>();
                for (var point : points) {
                    for (var value : axis.values()) {
                        var next = new LinkedHashMap<>(point);
                        next.put(axis.settingPath(), value);
                        longer.add(next);
                    }
                }
                points = longer;
            }
            return points;
        }
    },
    /// A Latin hypercube (McKay, Beckman and Conover 1979): as many points as the longest axis has
    /// values, and as many layers in each axis, with one point in each layer.
    LHS {
        @Override
        public List<SequencedMap<String, String>> points(List<Axis> axes, long seed) {
            int n = axes.stream().mapToInt(axis -> axis.values().size()).max().orElse(0);
            var points = new ArrayList<SequencedMap<String, String>>();
            for (int i = 0; i < n; i++) {
                points.add(new LinkedHashMap<>());
            }
            var streams = new RandomStreams(seed);
            for (var axis : axes) {
                var random = streams.stream("sweep/" + axis.settingPath());
                var layers = new int[n];
                for (int i = 0; i < n; i++) {
                    int other = random.nextInt(i + 1);
                    layers[i] = layers[other];
                    layers[other] = i;
                }
                for (int i = 0; i < n; i++) {
                    double share = (layers[i] + random.nextUniform()) / n;
                    points.get(i).put(axis.settingPath(), axis.valueAt(share));
                }
            }
            return points;
        }
    },
    /// Walks through the grid in which one setting changes at a time (Morris 1991), each to another
    /// of its values: few points for many settings, and enough to see which of them matter.
    MORRIS {
        private static final int WALKS = 10;

        @Override
        public List<SequencedMap<String, String>> points(List<Axis> axes, long seed) {
            var random = new RandomStreams(seed).stream("sweep/walks");
            var points = new LinkedHashSet<SequencedMap<String, String>>();
            for (int walk = 0; walk < WALKS; walk++) {
                var point = new LinkedHashMap<String, String>();
                for (var axis : axes) {
                    var values = axis.values();
                    point.put(axis.settingPath(), values.get(random.nextInt(values.size())));
                }
                points.add(new LinkedHashMap<>(point));
                var left = new ArrayList<>(axes);
                while (!left.isEmpty()) {
                    var axis = left.remove(random.nextInt(left.size()));
                    var others = new ArrayList<>(axis.values());
                    others.remove(point.get(axis.settingPath()));
                    if (!others.isEmpty()) {
                        point.put(axis.settingPath(), others.get(random.nextInt(others.size())));
                        points.add(new LinkedHashMap<>(point));
                    }
                }
            }
            return List.copyOf(points);
        }
    };

    /// The points: a value for each path.
    ///
    /// @param seed what chance comes from, where there is some
    public abstract List<SequencedMap<String, String>> points(List<Axis> axes, long seed);
}
