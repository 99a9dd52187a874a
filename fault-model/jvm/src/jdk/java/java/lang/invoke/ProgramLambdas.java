package java.lang.invoke;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_void;

import io.faultline.jdk.InPlaceOf;

import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.Redirections.Replacement;
import java.util.function.Consumer;

/// Patches the classes that the JDK generates for a simulated program's lambdas and method
/// references, so that they behave like instrumented calls: they invoke Faultline's replacement of
/// a JDK member, or first wait for the target's static initialiser. Serialization still records the
/// original target.
public final class ProgramLambdas {

    private ProgramLambdas() {}

    @InPlaceOf(InnerClassLambdaMetafactory.class)
    public static Consumer<CodeBuilder> forwardingMethod(
            InnerClassLambdaMetafactory factory, MethodType type) {
        var body = factory.forwardingMethod(type);
        if (Redirections.isJdkClass(factory.targetClass)) {
            return body;
        }
        int kind = factory.implKind;
        boolean constructs = kind == MethodHandleInfo.REF_newInvokeSpecial;
        var member = factory.implementation.internalMemberName();
        if (Redirections.targetOf(member, kind) instanceof Replacement replacement) {
            if (constructs) {
                factory.implMethodClassDesc = ClassDesc.of(replacement.owner());
            } else {
                factory.useImplMethodHandle = true;
            }
            return body;
        }
        boolean initialises = constructs || kind == MethodHandleInfo.REF_invokeStatic;
        return initialises
                        && !factory.useImplMethodHandle
                        && !Redirections.isJdkClass(factory.implClass)
                ? new AfterInitialiser(factory.implMethodClassDesc, body)
                : body;
    }

    /// Waits for the initialiser of the target's class first, like an instruction of the program.
    private record AfterInitialiser(ClassDesc target, Consumer<CodeBuilder> body)
            implements Consumer<CodeBuilder> {

        @Override
        public void accept(CodeBuilder to) {
            to.ldc(target)
                    .invokestatic(
                            ClassDesc.of(ClassInitialisers.class.getName()),
                            "await",
                            MethodTypeDesc.of(CD_void, CD_Class));
            body.accept(to);
        }
    }
}
