package io.faultline.kernel.weave;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import io.faultline.kernel.weave.Declaration.Role;

import java.util.Set;
import java.util.function.BiConsumer;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/// Compile-time checks that warn about misleading uses of the simulation kernel. Only calls of
/// event methods are deferred; all surrounding code runs at once. Reports field assignments inside
/// `Kronos.after`, `timer` or `every`, values that `every` reads only once, and try-with-resources
/// on an entity whose `close()` is an event.
///
/// @param reporter receives the source position and the message of each warning
record CallDiagnostics(
        Trees trees, SourceModel sourceModel, BiConsumer<TreePath, String> reporter) {

    private static final Set<String> POSTING_CLASSES =
            Set.of("io.faultline.kernel.entity.Kronos", "io.faultline.kernel.Simulation");
    private static final Set<String> POSTING_METHODS = Set.of("after", "timer", "every");

    /// JDK packages whose types are assumed immutable, so their methods always return the same
    /// value.
    private static final Set<String> IMMUTABLE_PACKAGES = Set.of("java.lang.", "java.time.");

    /// Checks a call if it is one of `after`, `timer` or `every`.
    void checkSchedulingCall(TreePath path) {
        var call = (MethodInvocationTree) path.getLeaf();
        var name = methodName(call.getMethodSelect());
        if (!POSTING_METHODS.contains(name)
                || call.getArguments().isEmpty()
                || !(elementOf(path, call.getMethodSelect()) instanceof ExecutableElement method)
                || !POSTING_CLASSES.contains(method.getEnclosingElement().toString())) {
            return;
        }
        var code = new TreePath(path, call.getArguments().getLast());
        if (code.getLeaf() instanceof LambdaExpressionTree lambda) {
            new Changes(name).scan(new TreePath(code, lambda.getBody()), null);
        }
        if (name.equals("every")) {
            new Repeated().checkRepeatedCode(code);
        }
    }

    /// Checks the resources of a `try`.
    void checkTryResources(TreePath path) {
        for (var resource : ((TryTree) path.getLeaf()).getResources()) {
            var at = new TreePath(path, resource);
            if (trees.getTypeMirror(at) instanceof DeclaredType declared
                    && declared.asElement() instanceof TypeElement type
                    && isClosedByAnEvent(type)) {
                reporter.accept(
                        at,
                        "%s.close() is an event, so it is posted at the end of this block and runs"
                                        .formatted(type.getSimpleName())
                                + " after the code that follows it: mark it @NonEvent, or @Blocking"
                                + " to wait for it");
            }
        }
    }

    private boolean isClosedByAnEvent(TypeElement type) {
        return sourceModel.isEntity(type)
                && ElementFilter.methodsIn(sourceModel.elements().getAllMembers(type)).stream()
                        .filter(m -> m.getSimpleName().contentEquals("close"))
                        .filter(m -> m.getParameters().isEmpty())
                        .anyMatch(m ->
                                sourceModel.isEntity((TypeElement) m.getEnclosingElement())
                                        && sourceModel.role(m) == Role.EVENT);
    }

    private Element elementOf(TreePath parent, Tree tree) {
        return trees.getElement(new TreePath(parent, tree));
    }

    private static String methodName(ExpressionTree method) {
        return switch (method) {
            case MemberSelectTree select -> select.getIdentifier().toString();
            case IdentifierTree identifier -> identifier.getName().toString();
            default -> "";
        };
    }

    /// Whether an element is a non-final field.
    private static boolean isMutableField(Element element) {
        return element != null
                && element.getKind() == ElementKind.FIELD
                && !element.getModifiers().contains(Modifier.FINAL);
    }

    /// Reports field assignments in a lambda that is meant to post events, since they run at once.
    private final class Changes extends TreePathScanner<Void, Void> {
        private final String postingMethod;

        Changes(String postingMethod) {
            this.postingMethod = postingMethod;
        }

        @Override
        public Void visitAssignment(AssignmentTree tree, Void nothing) {
            warnIfFieldAssigned(tree.getVariable());
            return super.visitAssignment(tree, nothing);
        }

        @Override
        public Void visitCompoundAssignment(CompoundAssignmentTree tree, Void nothing) {
            warnIfFieldAssigned(tree.getVariable());
            return super.visitCompoundAssignment(tree, nothing);
        }

        @Override
        public Void visitUnary(UnaryTree tree, Void nothing) {
            switch (tree.getKind()) {
                case PREFIX_INCREMENT, PREFIX_DECREMENT, POSTFIX_INCREMENT, POSTFIX_DECREMENT ->
                        warnIfFieldAssigned(tree.getExpression());
                default -> {}
            }
            return super.visitUnary(tree, nothing);
        }

        private void warnIfFieldAssigned(ExpressionTree variable) {
            var at = variable;
            while (at instanceof ArrayAccessTree || at instanceof ParenthesizedTree) {
                at =
                        at instanceof ArrayAccessTree access
                                ? access.getExpression()
                                : ((ParenthesizedTree) at).getExpression();
            }
            var element = elementOf(getCurrentPath(), at);
            if (element != null && element.getKind() == ElementKind.FIELD) {
                reporter.accept(
                        getCurrentPath(),
                        "\"%s\" runs immediately and only once: inside Kronos.%s, only event calls"
                                        .formatted(getCurrentPath().getLeaf(), postingMethod)
                                + " are posted for later; move it into an event method and call"
                                + " that method");
            }
        }

        /// Skips nested lambdas, which run at another time.
        @Override
        public Void visitLambdaExpression(LambdaExpressionTree tree, Void nothing) {
            return null;
        }

        @Override
        public Void visitClass(ClassTree tree, Void nothing) {
            return null;
        }
    }

    /// Reports changing values that are read only once although `every` repeats the call.
    private final class Repeated extends TreePathScanner<Void, Void> {

        void checkRepeatedCode(TreePath code) {
            switch (code.getLeaf()) {
                case LambdaExpressionTree lambda ->
                        scan(new TreePath(code, lambda.getBody()), null);
                case MemberReferenceTree reference ->
                        scan(new TreePath(code, reference.getQualifierExpression()), null);
                default -> {}
            }
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree tree, Void nothing) {
            if (elementOf(getCurrentPath(), tree.getMethodSelect()) instanceof ExecutableElement m
                    && m.getReturnType().getKind() != javax.lang.model.type.TypeKind.VOID
                    && !isConstant(m)) {
                warn(tree);
                return null;
            }
            return super.visitMethodInvocation(tree, nothing);
        }

        @Override
        public Void visitIdentifier(IdentifierTree tree, Void nothing) {
            return checkVariable(tree) ? null : super.visitIdentifier(tree, nothing);
        }

        @Override
        public Void visitMemberSelect(MemberSelectTree tree, Void nothing) {
            return checkVariable(tree) ? null : super.visitMemberSelect(tree, nothing);
        }

        private boolean checkVariable(Tree tree) {
            boolean isVariable = isMutableField(trees.getElement(getCurrentPath()));
            if (isVariable) {
                warn(tree);
            }
            return isVariable;
        }

        private void warn(Tree tree) {
            reporter.accept(
                    getCurrentPath(),
                    "\"%s\" is read immediately and only once, so every call that Kronos.every repeats uses the same"
                                    .formatted(tree)
                            + " value: read it in the event method, or make it final");
        }

        private static boolean isConstant(ExecutableElement method) {
            var type = method.getEnclosingElement();
            return type.getKind() == ElementKind.RECORD
                    || IMMUTABLE_PACKAGES.stream().anyMatch(type.toString()::startsWith);
        }

        @Override
        public Void visitClass(ClassTree tree, Void nothing) {
            return null;
        }
    }
}
