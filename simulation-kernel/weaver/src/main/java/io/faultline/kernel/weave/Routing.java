package io.faultline.kernel.weave;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import io.faultline.kernel.weave.Weaver.EventMethod;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;

/// Generates the code of a `RoutedEntity`, whose event methods hand their calls to `routeCall`.
final class Routing {
    static final String BASE_CLASS = "io.faultline.kernel.entity.RoutedEntity";

    private static final ClassDesc METHOD = ClassDesc.of("io.faultline.kernel.entity.RoutedMethod");
    private static final MethodTypeDesc STUB_CONSTRUCTOR =
            MethodTypeDesc.of(CD_void, ClassDesc.of(BASE_CLASS).nested("Stub"));
    private static final String INSTANCE = "INSTANCE";

    private Routing() {}

    static void addStubConstructor(ClassBuilder builder, ClassModel type) {
        builder.withMethodBody(
                INIT_NAME,
                STUB_CONSTRUCTOR,
                ClassFile.ACC_PROTECTED | ClassFile.ACC_SYNTHETIC,
                code ->
                        code.aload(0)
                                .aload(1)
                                .invokespecial(
                                        type.superclass().orElseThrow().asSymbol(),
                                        INIT_NAME,
                                        STUB_CONSTRUCTOR)
                                .return_());
    }

    /// Guards each read of a field, except in the class that implements the routing.
    static ClassTransform guardFieldReads(ClassModel type) {
        var base = ClassDesc.of(BASE_CLASS);
        if (type.superclass().orElseThrow().asSymbol().equals(base)) {
            return ClassTransform.ACCEPT_ALL;
        }
        return ClassTransform.transformingMethodBodies((code, element) -> {
            if (element instanceof FieldInstruction access && access.opcode() == Opcode.GETFIELD) {
                code.dup()
                        .invokestatic(
                                base, "beforeFieldRead", MethodTypeDesc.of(CD_void, CD_Object));
            }
            code.with(element);
        });
    }

    /// Writes the body that replaces that of an event method.
    static void route(CodeBuilder code, EventMethod event) {
        var parameters = event.parameters();
        code.aload(0).getstatic(event.eventClass(), INSTANCE, METHOD);
        code.loadConstant(parameters.size()).anewarray(CD_Object);
        for (int i = 0; i < parameters.size(); i++) {
            code.dup()
                    .loadConstant(i)
                    .loadLocal(TypeKind.from(parameters.get(i)), code.parameterSlot(i));
            Weaver.box(code, parameters.get(i));
            code.aastore();
        }
        code.invokevirtual(
                event.entity(),
                "routeCall",
                MethodTypeDesc.of(CD_Object, METHOD, CD_Object.arrayType()));
        Weaver.returnResult(code, event.type().returnType());
    }

    /// Writes the subclass of `RoutedMethod` for an event method.
    static void describe(ClassBuilder builder, EventMethod event) {
        var type = event.eventClass();
        builder.withSuperclass(METHOD);
        builder.withField(INSTANCE, METHOD, ClassFile.ACC_STATIC | ClassFile.ACC_FINAL);
        builder.withMethodBody(
                CLASS_INIT_NAME,
                MTD_void,
                ClassFile.ACC_STATIC,
                code ->
                        code.new_(type)
                                .dup()
                                .invokespecial(type, INIT_NAME, MTD_void)
                                .putstatic(type, INSTANCE, METHOD)
                                .return_());
        builder.withMethodBody(
                INIT_NAME, MTD_void, ClassFile.ACC_PRIVATE, code -> construct(code, event));
        builder.withMethodBody(
                "invoke",
                MethodTypeDesc.of(CD_Object, CD_Object, CD_Object.arrayType()),
                ClassFile.ACC_PUBLIC,
                code -> invoke(code, event));
    }

    private static void construct(CodeBuilder code, EventMethod event) {
        var names = ParameterNames.of(event.method());
        code.aload(0).ldc(event.name()).loadConstant(event.isBlocking() ? 1 : 0);
        code.loadConstant(names.size()).anewarray(CD_String);
        for (int i = 0; i < names.size(); i++) {
            code.dup().loadConstant(i).ldc(names.get(i)).aastore();
        }
        code.invokespecial(
                        METHOD,
                        INIT_NAME,
                        MethodTypeDesc.of(CD_void, CD_String, CD_boolean, CD_String.arrayType()))
                .return_();
    }

    private static void invoke(CodeBuilder code, EventMethod event) {
        code.aload(1).checkcast(event.entity());
        for (int i = 0; i < event.parameters().size(); i++) {
            code.aload(2).loadConstant(i).aaload();
            Weaver.unbox(code, event.parameters().get(i));
        }
        code.invokevirtual(event.entity(), event.twin(), event.type());
        Weaver.box(code, event.type().returnType());
        code.areturn();
    }
}
