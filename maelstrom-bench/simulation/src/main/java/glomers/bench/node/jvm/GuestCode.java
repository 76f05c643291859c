package glomers.bench.node.jvm;

import static java.util.function.Predicate.not;

import glomers.bench.node.Watchdog;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rewrites a class of a Java node so that it can share the bench's JVM.
 *
 * <p>Java cannot stop an uncooperative thread, so every backward jump and method entry calls {@link
 * Watchdog#turn}. The calls at method entries catch an endless loop in library code that calls back
 * into the node. The {@link InterceptedCalls} are replaced, also where a method reference makes
 * them. Every exception handler begins with {@link GuestMain#skipHandlerIfSuspended}.
 */
final class GuestCode {

  private static final ClassDesc WATCHDOG = CallRewrites.describe(Watchdog.class);
  private static final ClassDesc MAIN = CallRewrites.describe(GuestMain.class);

  /** The position of a lambda's implementation among the arguments of its bootstrap method. */
  private static final int IMPLEMENTATION = 1;

  /** A new static method that makes the call for which a method reference stands. */
  private record Bridge(
      String name, MethodTypeDesc type, DirectMethodHandleDesc target, int line) {}

  private final ClassModel model;
  private final InterceptedCalls calls;
  private final List<Bridge> bridges = new ArrayList<>();

  private GuestCode(ClassModel model, InterceptedCalls calls) {
    this.model = model;
    this.calls = calls;
  }

  /** Returns the rewritten class, or the original if it cannot be rewritten. */
  static byte[] change(byte[] classFile, ClassHierarchyResolver types, InterceptedCalls calls) {
    try {
      ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(types));
      ClassModel model = files.parse(classFile);
      return files.transformClass(model, new GuestCode(model, calls).transform());
    } catch (IllegalArgumentException e) {
      return classFile;
    }
  }

  private ClassTransform transform() {
    return ClassTransform.transformingMethodBodies(CodeTransform.ofStateful(MethodRewriter::new))
        .andThen(ClassTransform.endHandler(this::addBridges));
  }

  private void addBridges(ClassBuilder type) {
    int flags = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
    for (Bridge bridge : bridges) {
      type.withMethodBody(
          bridge.name,
          bridge.type,
          flags,
          code -> code.transforming(new MethodRewriter(), body -> emit(body, bridge)));
    }
  }

  private static void emit(CodeBuilder code, Bridge bridge) {
    DirectMethodHandleDesc target = bridge.target;
    code.lineNumber(bridge.line);
    if (target.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
      code.new_(target.owner()).dup();
    }
    for (int i = 0; i < bridge.type.parameterCount(); i++) {
      code.loadLocal(TypeKind.from(bridge.type.parameterType(i)), code.parameterSlot(i));
    }
    Opcode opcode =
        switch (target.kind()) {
          case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
          case VIRTUAL -> Opcode.INVOKEVIRTUAL;
          case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
          default -> Opcode.INVOKESPECIAL;
        };
    MethodTypeDesc type = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
    code.invoke(opcode, target.owner(), target.methodName(), type, target.isOwnerInterface());
    code.return_(TypeKind.from(bridge.type.returnType()));
  }

  /** Points a reference to an intercepted method at a bridge, whose call can be rewritten. */
  private DynamicCallSiteDesc bridged(DynamicCallSiteDesc site, int line) {
    ConstantDesc[] arguments = site.bootstrapArgs();
    if (!(arguments[IMPLEMENTATION] instanceof DirectMethodHandleDesc target)
        || !calls.intercepts(target)) {
      return site;
    }
    // A bound receiver must have exactly the type that the call site captures.
    MethodTypeDesc type = target.invocationType();
    if (site.invocationType().parameterCount() > 0) {
      type = type.changeParameterType(0, site.invocationType().parameterType(0));
    }
    Bridge bridge = new Bridge("methodReference$" + bridges.size(), type, target, line);
    bridges.add(bridge);
    var kind =
        model.flags().has(AccessFlag.INTERFACE)
            ? DirectMethodHandleDesc.Kind.INTERFACE_STATIC
            : DirectMethodHandleDesc.Kind.STATIC;
    arguments[IMPLEMENTATION] =
        MethodHandleDesc.ofMethod(kind, model.thisClass().asSymbol(), bridge.name, type);
    return site.withArgs(arguments);
  }

  private static boolean isLambda(InvokeDynamicInstruction call) {
    return call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory");
  }

  private final class MethodRewriter implements CodeTransform {
    private final Set<Label> passed = new HashSet<>();
    private final List<ExceptionCatch> catches = new ArrayList<>();

    /** The exception handlers that have begun, and do not yet call {@link GuestMain}. */
    private final Set<Label> unguardedHandlers = new HashSet<>();

    private int line;

    @Override
    public void atStart(CodeBuilder code) {
      code.invokestatic(WATCHDOG, "turn", ConstantDescs.MTD_void);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof Instruction && unguardedHandlers.removeIf(not(this::catchesHere))) {
        code.invokestatic(MAIN, "skipHandlerIfSuspended", ConstantDescs.MTD_void);
      }
      switch (element) {
        case ExceptionCatch entry -> {
          catches.add(entry);
          code.with(element);
        }
        case InvokeInstruction call -> calls.emit(code, call);
        case FieldInstruction access -> calls.emit(code, access);
        case InvokeDynamicInstruction call when isLambda(call) ->
            code.invokedynamic(bridged(call.invokedynamic().asSymbol(), line));
        case LineNumber number -> {
          line = number.line();
          code.with(element);
        }
        case LabelTarget target -> {
          passed.add(target.label());
          if (catches.stream().anyMatch(entry -> entry.handler().equals(target.label()))) {
            unguardedHandlers.add(target.label());
          }
          code.with(element);
        }
        case BranchInstruction jump when passed.contains(jump.target()) -> {
          code.invokestatic(WATCHDOG, "turn", ConstantDescs.MTD_void);
          code.with(element);
        }
        default -> code.with(element);
      }
    }

    /**
     * Returns whether a handler covers the next instruction. A handler can cover its own first
     * instructions, such as the release of a monitor, and throwing there would loop forever.
     */
    private boolean catchesHere(Label handler) {
      return catches.stream()
          .filter(entry -> entry.handler().equals(handler))
          .anyMatch(entry -> passed.contains(entry.tryStart()) && !passed.contains(entry.tryEnd()));
    }
  }
}
