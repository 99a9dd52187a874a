package io.faultline.model.runtime.patch;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import io.faultline.model.runtime.patch.Replacements.Replacement;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Generates the table of replaced JDK members inside the patched JDK, so that method handles and
/// reflection reach the same replacements as direct calls. See `java.lang.invoke.Redirections`.
final class RedirectionTable {

    static final String TABLE_CLASS_NAME = "java/lang/invoke/Redirections";

    private static final ClassDesc TABLE_CLASS = ClassDesc.ofInternalName(TABLE_CLASS_NAME);
    private static final MethodTypeDesc ADD_TYPE =
            MethodTypeDesc.of(
                    CD_void, CD_String, CD_String, CD_String, CD_String, CD_String, CD_boolean);
    private static final MethodTypeDesc ADD_PER_PROCESS_TYPE =
            MethodTypeDesc.of(CD_void, CD_String, CD_String, CD_String, CD_int);

    /// A method, constructor or static field of the JDK, and its replacement.
    ///
    /// @param owner the binary name of the declaring class
    /// @param descriptor of the method, or of the field's type
    record Row(String owner, String name, String descriptor, Replacement replacement) {}

    private RedirectionTable() {}

    /// Lists the members of a JDK that are redirected in programs.
    static List<Row> rows(InstalledJdk jdk, Replacements replacements) {
        var rows = new ArrayList<Row>();
        for (var owner : replacements.classesWithRedirectedMembers()) {
            var type = jdk.simulatedClasses().get(owner);
            if (type != null) {
                addRows(rows, type, replacements);
            }
        }
        return rows;
    }

    private static void addRows(List<Row> rows, ClassModel type, Replacements replacements) {
        var owner = type.thisClass().asInternalName();
        var binary = owner.replace('/', '.');
        for (var method : type.methods()) {
            var name = method.methodName().stringValue();
            replacementOf(type, method, replacements)
                    .map(it -> new Row(binary, name, method.methodType().stringValue(), it))
                    .ifPresent(rows::add);
        }
        for (var field : type.fields()) {
            var name = field.fieldName().stringValue();
            replacements
                    .replacementOf(
                            Replacements.APPLICATION_CALLER,
                            owner,
                            name,
                            MethodTypeDesc.of(field.fieldTypeSymbol()))
                    .filter(_ -> field.flags().has(AccessFlag.STATIC))
                    .map(it -> new Row(binary, name, field.fieldType().stringValue(), it))
                    .ifPresent(rows::add);
        }
    }

    private static Optional<Replacement> replacementOf(
            ClassModel type, MethodModel method, Replacements replacements) {
        var owner = type.thisClass().asInternalName();
        if (method.methodName().equalsString(ConstantDescs.INIT_NAME)) {
            return replacements
                    .classReplacement(Replacements.APPLICATION_CALLER, owner)
                    .filter(_ -> method.flags().has(AccessFlag.PUBLIC));
        }
        var signature = method.methodTypeSymbol();
        return replacements.replacementOf(
                Replacements.APPLICATION_CALLER,
                owner,
                method.methodName().stringValue(),
                method.flags().has(AccessFlag.STATIC)
                        ? signature
                        : signature.insertParameterTypes(0, type.thisClass().asSymbol()));
    }

    /// Returns the class [#TABLE_CLASS_NAME] with a body for its native method.
    static byte[] generateTableClass(byte[] empty, InstalledJdk jdk, Replacements replacements) {
        return ClassFile.of()
                .transformClass(
                        ClassFile.of().parse(empty),
                        (to, element) -> {
                            if (element instanceof MethodModel method
                                    && method.flags().has(AccessFlag.NATIVE)) {
                                to.withMethodBody(
                                        method.methodName(),
                                        method.methodType(),
                                        ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC,
                                        code -> emitRows(code, jdk, replacements));
                            } else {
                                to.with(element);
                            }
                        });
    }

    private static void emitRows(CodeBuilder to, InstalledJdk jdk, Replacements replacements) {
        for (var row : rows(jdk, replacements)) {
            var other = row.replacement;
            to.ldc(row.owner).ldc(row.name + row.descriptor);
            to.ldc(binaryName(other.owner())).ldc(other.name());
            to.ldc(other.type() == null ? row.descriptor : other.type().descriptorString());
            to.loadConstant(other.forPrograms() ? 1 : 0).invokestatic(TABLE_CLASS, "add", ADD_TYPE);
        }
        replacements
                .perProcessStatics()
                .slots()
                .forEach((field, slot) -> {
                    to.ldc(slot.owner().replace('/', '.'));
                    to.ldc(field.substring(slot.owner().length() + 1));
                    to.ldc(binaryName(slot.store())).loadConstant(slot.index());
                    to.invokestatic(TABLE_CLASS, "addPerProcess", ADD_PER_PROCESS_TYPE);
                });
        to.return_();
    }

    private static String binaryName(ClassDesc type) {
        return Replacements.internalName(type).replace('/', '.');
    }
}
