package io.faultline.kernel;

import java.util.Arrays;

/// The values of one class that are [attached][Annotation] to a trace, in the order of their
/// entries.
final class AnnotationColumn {
    private static final int SMALLEST = 8;

    final Class<?> type;
    private int[] indices = new int[SMALLEST];
    private Object[] values = new Object[SMALLEST];
    private int size;

    AnnotationColumn(Class<?> type) {
        this.type = type;
    }

    int size() {
        return size;
    }

    int indexAt(int position) {
        return indices[position];
    }

    Object valueAt(int position) {
        return values[position];
    }

    /// Null if the entry has none.
    Object get(int index) {
        int position = Arrays.binarySearch(indices, 0, size, index);
        return position < 0 ? null : values[position];
    }

    /// Most values concern the latest entry, and so move no others.
    void put(int index, Object value) {
        int position =
                size == 0 || indices[size - 1] < index
                        ? -size - 1
                        : Arrays.binarySearch(indices, 0, size, index);
        if (position < 0) {
            position = -position - 1;
            if (size == indices.length) {
                indices = Arrays.copyOf(indices, 2 * size);
                values = Arrays.copyOf(values, 2 * size);
            }
            System.arraycopy(indices, position, indices, position + 1, size - position);
            System.arraycopy(values, position, values, position + 1, size - position);
            size++;
        }
        indices[position] = index;
        values[position] = value;
    }
}
