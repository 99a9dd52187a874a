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
    private final long[] offsets;
    private final long[] primitives;
    private final Object[] references;

    /// Reads the fields without reflection, which would load their types.
    StaticValues(Class<?> type, List<StaticField> fields) {
        this.type = type;
        this.fields = fields;
        offsets = new long[fields.size()];
        primitives = new long[fields.size()];
        references = new Object[fields.size()];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = UNSAFE.objectFieldOffset(type, fields.get(i).name());
            switch (fields.get(i).kind()) {
                case 'Z', 'B' -> primitives[i] = UNSAFE.getByte(type, offsets[i]);
                case 'C', 'S' -> primitives[i] = UNSAFE.getShort(type, offsets[i]);
                case 'I', 'F' -> primitives[i] = UNSAFE.getInt(type, offsets[i]);
                case 'J', 'D' -> primitives[i] = UNSAFE.getLong(type, offsets[i]);
                default -> references[i] = UNSAFE.getReference(type, offsets[i]);
            }
        }
    }

    /// Writes the copied values back.
    void restore() {
        for (int i = 0; i < offsets.length; i++) {
            switch (fields.get(i).kind()) {
                case 'Z', 'B' -> UNSAFE.putByte(type, offsets[i], (byte) primitives[i]);
                case 'C', 'S' -> UNSAFE.putShort(type, offsets[i], (short) primitives[i]);
                case 'I', 'F' -> UNSAFE.putInt(type, offsets[i], (int) primitives[i]);
                case 'J', 'D' -> UNSAFE.putLong(type, offsets[i], primitives[i]);
                default -> UNSAFE.putReference(type, offsets[i], references[i]);
            }
        }
    }
}
