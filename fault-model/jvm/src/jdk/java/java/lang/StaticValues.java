package java.lang;

import io.faultline.jdk.ClassReuse.StaticField;

import jdk.internal.misc.Unsafe;

import java.util.List;

/// A snapshot of the static fields of a class, taken before initialisation. Restoring it resets a
/// reused class for the next simulated process.
final class StaticValues {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private final Class<?> type;
    private final List<StaticField> fields;
    private final long[] fieldOffsets;
    private final long[] primitiveValues;
    private final Object[] referenceValues;

    /// Reads the fields without reflection, which would load their types.
    StaticValues(Class<?> type, List<StaticField> fields) {
        this.type = type;
        this.fields = fields;
        fieldOffsets = new long[fields.size()];
        primitiveValues = new long[fields.size()];
        referenceValues = new Object[fields.size()];
        for (int i = 0; i < fieldOffsets.length; i++) {
            fieldOffsets[i] = UNSAFE.objectFieldOffset(type, fields.get(i).name());
            switch (fields.get(i).descriptorChar()) {
                case 'Z', 'B' -> primitiveValues[i] = UNSAFE.getByte(type, fieldOffsets[i]);
                case 'C', 'S' -> primitiveValues[i] = UNSAFE.getShort(type, fieldOffsets[i]);
                case 'I', 'F' -> primitiveValues[i] = UNSAFE.getInt(type, fieldOffsets[i]);
                case 'J', 'D' -> primitiveValues[i] = UNSAFE.getLong(type, fieldOffsets[i]);
                default -> referenceValues[i] = UNSAFE.getReference(type, fieldOffsets[i]);
            }
        }
    }

    /// Writes the copied values back.
    void restore() {
        for (int i = 0; i < fieldOffsets.length; i++) {
            switch (fields.get(i).descriptorChar()) {
                case 'Z', 'B' -> UNSAFE.putByte(type, fieldOffsets[i], (byte) primitiveValues[i]);
                case 'C', 'S' -> UNSAFE.putShort(type, fieldOffsets[i], (short) primitiveValues[i]);
                case 'I', 'F' -> UNSAFE.putInt(type, fieldOffsets[i], (int) primitiveValues[i]);
                case 'J', 'D' -> UNSAFE.putLong(type, fieldOffsets[i], primitiveValues[i]);
                default -> UNSAFE.putReference(type, fieldOffsets[i], referenceValues[i]);
            }
        }
    }
}
