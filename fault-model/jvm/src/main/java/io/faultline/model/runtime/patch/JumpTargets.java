package io.faultline.model.runtime.patch;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;

/// A workaround that lets the Class-File API transform a class without stack maps.
///
/// The API takes the targets of jumps from a method's stack map, which an earlier transformation
/// may have dropped. Asking each jump for its target creates the missing labels.
public final class JumpTargets {

    private JumpTargets() {}

    /// Returns the same model, with a label at every jump target.
    public static ClassModel withLabels(ClassModel type) {
        for (var method : type.methods()) {
            method.code()
                    .filter(code -> code.findAttribute(Attributes.stackMapTable()).isEmpty())
                    .ifPresent(code -> code.forEach(JumpTargets::resolveJumpLabels));
        }
        return type;
    }

    private static void resolveJumpLabels(CodeElement element) {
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
