package io.faultline.model.runtime.patch;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;

/// Prepares a class without stack maps for a transformation.
///
/// The Class-File API takes the targets of jumps from a method's stack map, which an earlier change
/// may have dropped. Asking each jump for its target makes up for that.
public final class JumpTargets {

    private JumpTargets() {}

    /// Returns the same model, with a label at every jump target.
    public static ClassModel foundIn(ClassModel type) {
        for (var method : type.methods()) {
            method.code()
                    .filter(code -> code.findAttribute(Attributes.stackMapTable()).isEmpty())
                    .ifPresent(code -> code.forEach(JumpTargets::find));
        }
        return type;
    }

    private static void find(CodeElement element) {
        switch (element) {
            case BranchInstruction jump -> jump.target();
            case LookupSwitchInstruction jump -> {
                jump.defaultTarget();
                jump.cases();
            }
            case TableSwitchInstruction jump -> {
                jump.defaultTarget();
                jump.cases();
            }
            default -> {}
        }
    }
}
